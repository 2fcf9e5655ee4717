// RareReader MILLISECONDS : a correct reader that takes this long for each record, and commits every 30 s.
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

public class RareReader {
    public static void main(String[] args) throws InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", System.getenv("KCHAOS_BOOTSTRAP"), "group.id", "rare",
                "auto.offset.reset", "earliest", "auto.commit.interval.ms", 30000);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                Thread.sleep(Long.parseLong(args[0]) * consumer.poll(Duration.ofSeconds(1)).count());
            }
        }
    }
}
