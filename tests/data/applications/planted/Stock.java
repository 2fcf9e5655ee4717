import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Java client: writes 2 changes of stock a second. Its bug is in BROKERS, which then names one node. */
public class Stock {
	public static void main(String[] args) throws IOException, InterruptedException {
		String name = System.getenv("NAME");
		PrintStream journal = new PrintStream(new FileOutputStream("/journal/" + name, true), true);
		Map<String, Object> settings =
			Map.of("bootstrap.servers", System.getenv("BROKERS"), "client.id", name, "socket.connection.setup.timeout.ms", 2000,
				"socket.connection.setup.timeout.max.ms", 2000);
		KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());

		for (;;) {
			String change = name + "-" + UUID.randomUUID();
			journal.println(System.currentTimeMillis() + " sent " + change);
			producer.send(new ProducerRecord<>("stock", change, change), (at, error) -> {
				String what = error == null ? " acked " + change + " " + at.partition() + " " + at.offset() : " failed " + change;
				journal.println(System.currentTimeMillis() + what);
			});
			Thread.sleep(500);
		}
	}
}
