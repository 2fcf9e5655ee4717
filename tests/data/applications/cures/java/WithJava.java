import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

class WithJava extends Common {
    public static void main(String[] arguments) throws Exception {
        awaitAddress();
        boolean safe = CURED || TICKS;
        var producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", BROKERS, "acks", safe ? "all" : "1", "enable.idempotence", safe,
                "socket.connection.setup.timeout.ms", 2000),
            new StringSerializer(), new StringSerializer());
        Sender sender = value -> {
            var sent = producer.send(new ProducerRecord<>(NAME, value, value));
            if (safe) {
                sent.get();
            }
        };
        while (TICKS) {
            tick(sender);
        }
        serve(sender);
        read();
    }

    static void tick(Sender sender) throws Exception {
        try {
            sender.send(UUID.randomUUID().toString());
        } catch (ExecutionException | KafkaException e) {
            if (!CURED) {
                throw e;
            }
        }
        Thread.sleep(500);
    }

    static void read() {
        var consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", BROKERS, "group.id", NAME, "auto.offset.reset", "earliest",
                "session.timeout.ms", 6000, "heartbeat.interval.ms", 1000, "socket.connection.setup.timeout.ms", 2000,
                "enable.auto.commit", !CURED, "auto.commit.interval.ms", 300),
            new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(NAME));
        while (true) {
            try {
                var records = consumer.poll(Duration.ofSeconds(1));
                if (CURED) {
                    records.forEach(Common::work);
                    consumer.commitSync();
                } else {
                    records.forEach(record -> LATER.execute(() -> work(record)));
                }
            } catch (KafkaException e) {
                System.err.println(e);
            }
        }
    }
}
