services:
  kafka1:
    tmpfs: ["/var/lib/kafka/data:uid=1000"]
