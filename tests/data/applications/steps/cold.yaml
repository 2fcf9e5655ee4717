services:
  reader:
    image: kchaos/test-programs:1
    init: true
    command: node /app/reader.js
    volumes: [".:/app:ro", "${LIBRARIES}/node:/libraries/node:ro"]
