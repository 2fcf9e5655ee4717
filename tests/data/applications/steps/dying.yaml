services:
  api:
    image: kchaos/test-programs:1
    command: [sh, -c, "echo Unable to bootstrap; echo '<object at 0x7f>'; exit 3"]
