services:
  app:
    image: kchaos/test-programs:1
    init: true
    command: python3 /project/app.py
    volumes: [".:/project", "${LIBRARIES}:/libraries:ro"]
    environment: {JOURNAL: /project/journal}
