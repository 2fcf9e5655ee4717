import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer of Java's client without idempotence, which names topics by their ids. */
public class Clients {
	public static void main(String[] args) throws IOException, InterruptedException {
		Map<String, Object> settings = Map.of("bootstrap.servers", System.getenv("BROKERS"), "client.id", "java",
			"enable.idempotence", false, "compression.type", "gzip", "linger.ms", 100);
		List<String> acknowledged = Collections.synchronizedList(new ArrayList<>());

		while (!Files.exists(Path.of("/journal/go"))) Thread.sleep(200);
		try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
			for (int n = 0; !Files.exists(Path.of("/journal/stop")); n++) {
				String value = "java:" + n;
				producer.send(new ProducerRecord<>("shared", value, value), (at, error) -> {
					if (error == null) acknowledged.add(value);
				});
				Thread.sleep(50);
			}
		}
		Files.write(Path.of("/journal/java.acknowledged"), acknowledged);
		Thread.sleep(Long.MAX_VALUE);
	}
}
