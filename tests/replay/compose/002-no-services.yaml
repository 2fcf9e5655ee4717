name: nothing
volumes:
  data:
