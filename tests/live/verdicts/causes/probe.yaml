# The second and the third start are killed when Kafka begins to load its logs.
services:
  kafka1:
    restart: always
    command:
      - bash
      - -c
      - >-
        echo >>/tmp/starts;
        case $$(wc -l </tmp/starts) in 2 | 3) ;; *) exec /etc/kafka/docker/run ;; esac;
        exec 3< <(exec /etc/kafka/docker/run 2>&1);
        while read -r line <&3; do echo "$$line"; [[ $$line != *"Loading logs from"* ]] || exit 137; done
