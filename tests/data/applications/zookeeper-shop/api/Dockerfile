ARG BASE
FROM $BASE
CMD sed 1d /srv/Shop.base64 | base64 -d >/tmp/Shop.class && \
    exec java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/tmp:/opt/kafka/libs/*' Shop
