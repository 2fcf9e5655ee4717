import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** App api|billing : the careful application with Kafka's Java client. */
public final class App {
	private static final Logger LOG = LoggerFactory.getLogger(App.class);
	private static final String BROKERS = System.getenv("BROKERS");

	private final CountDownLatch stopping = new CountDownLatch(1);
	// acks=all and idempotence are the defaults.
	private final KafkaProducer<byte[], byte[]> producer =
		new KafkaProducer<>(Map.of("bootstrap.servers", BROKERS), new ByteArraySerializer(), new ByteArraySerializer());
	private Connection database;

	public static void main(String[] arguments) throws IOException, InterruptedException {
		Thread.setDefaultUncaughtExceptionHandler((thread, error) -> end(error));
		var app = new App();
		var finished = new CompletableFuture<Void>();
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			app.stopping.countDown();
			finished.join();
		}));
		if (arguments[0].equals("api")) app.api();
		else app.billing();
		app.producer.close();
		finished.complete(null);
	}

	private static void end(Throwable error) {
		LOG.error("the client cannot go on", error);
		Runtime.getRuntime().halt(1);
	}

	/** Null if it is no order. */
	private static String idOf(byte[] order) {
		if (order == null) return null;
		try {
			var id = JsonMapper.shared().readTree(order).path("id");
			return id.isString() && id.stringValue().matches("[ -~]{1,200}") ? id.stringValue() : null;
		} catch (JacksonException error) {
			return null;
		}
	}

	/** Whether Kafka has acknowledged the record. */
	private boolean send(String topic, byte[] key, byte[] value) {
		try {
			producer.send(new ProducerRecord<>(topic, key, value)).get();
			return true;
		} catch (ExecutionException | KafkaException error) {
			// The Javadoc of send() calls these two fatal for an idempotent producer.
			var cause = error.getCause();
			if (cause instanceof AuthorizationException || cause instanceof UnsupportedVersionException) end(cause);
			LOG.warn("record refused: {}", error.toString());
		} catch (InterruptedException error) {
			Thread.currentThread().interrupt();
		}
		return false;
	}

	private void take(HttpExchange exchange) throws IOException {
		try (exchange) {
			var order = exchange.getRequestBody().readAllBytes();
			var id = idOf(order);
			if (id == null) exchange.sendResponseHeaders(400, -1);
			else exchange.sendResponseHeaders(send("orders", id.getBytes(StandardCharsets.UTF_8), order) ? 201 : 503, -1);
		}
	}

	private void api() throws IOException, InterruptedException {
		var server = HttpServer.create(new InetSocketAddress(8080), 128);
		server.createContext("/orders", this::take);
		server.setExecutor(Executors.newCachedThreadPool());
		server.start();
		stopping.await();
		server.stop(5);
	}

	/** Whether the invoice is in the table. */
	private boolean store(String id) {
		try {
			if (database == null) {
				var url = "jdbc:postgresql://" + System.getenv("PGHOST") + "/";
				database = DriverManager.getConnection(url, System.getenv("PGUSER"), System.getenv("PGPASSWORD"));
			}
			try (var insert = database.prepareStatement("insert into invoices values (?) on conflict do nothing")) {
				insert.setString(1, id);
				insert.executeUpdate();
			}
			return true;
		} catch (SQLException error) {
			LOG.warn("invoice not stored: {}", error.toString());
			disconnect();
			return false;
		}
	}

	private void disconnect() {
		try {
			if (database != null) database.close();
		} catch (SQLException error) {
			LOG.warn("closing the database: {}", error.toString());
		}
		database = null;
	}

	/** Tries until the record is stored or set aside. False: the shutdown came first. */
	private boolean process(ConsumerRecord<byte[], byte[]> record) throws InterruptedException {
		var id = idOf(record.value());
		while (!(id == null ? send("orders.dlq", record.key(), record.value()) : store(id))) {
			if (stopping.await(1, TimeUnit.SECONDS)) return false;
		}
		return true;
	}

	/** Any other exception of the consumer is unrecoverable, says its Javadoc, and ends the process. */
	private void billing() throws InterruptedException {
		Map<String, Object> settings = Map.of("bootstrap.servers", BROKERS, "group.id", "billing",
			"enable.auto.commit", false, "auto.offset.reset", "earliest");
		try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
			consumer.subscribe(List.of("orders"));
			while (stopping.getCount() > 0) {
				var records = consumer.poll(Duration.ofSeconds(1));
				for (var record : records) {
					if (!process(record)) return;
				}
				try {
					if (!records.isEmpty()) consumer.commitSync();
				} catch (CommitFailedException | RebalanceInProgressException | RetriableException error) {
					LOG.warn("not committed, so the records may come again: {}", error.toString());
				}
			}
		} finally {
			disconnect();
		}
	}
}
