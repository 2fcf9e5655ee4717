services:
  kafka1:
    volumes: ["disk:/var/lib/kafka/data"]
volumes:
  disk: {driver: local, driver_opts: {type: tmpfs, device: tmpfs, o: size=30m}}
