// The service of service-3.yaml. After a change, compile.sh writes it into that file.
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

class Orders {
    static final String TOPIC = System.getenv("TOPIC");
    static final int TIMEOUT_MS = Integer.parseInt(System.getenv("TIMEOUT_MS"));

    static final KafkaProducer<byte[], byte[]> PRODUCER = new KafkaProducer<>(Map.of(
        "bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"),
        "acks", "all",
        // A killed broker refuses no connection: this is how long the client waits for it to answer.
        "socket.connection.setup.timeout.ms", Math.min(TIMEOUT_MS / 3, 10_000),
        "socket.connection.setup.timeout.max.ms", Math.min(TIMEOUT_MS, 30_000),
        "request.timeout.ms", Math.min(TIMEOUT_MS, 30_000),
        "delivery.timeout.ms", TIMEOUT_MS + 5, // a request, and linger.ms
        "max.block.ms", Math.min(TIMEOUT_MS, 60_000)), new ByteArraySerializer(), new ByteArraySerializer());

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", Orders::take);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    static void take(HttpExchange exchange) throws IOException {
        byte[] order = exchange.getRequestBody().readAllBytes();
        try {
            Integer partition = partition(exchange.getRequestURI().getPath());
            long offset = PRODUCER.send(new ProducerRecord<>(TOPIC, partition, null, order)).get().offset();
            answer(exchange, 201, "{\"state\": \"saved\", \"offset\": " + offset + "}\n");
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            answer(exchange, 503, "{\"state\": \"refused\"}\n");
            System.err.println(e);
        }
    }

    // Of "/orders/2"; null: Kafka's client chooses one.
    static Integer partition(String path) {
        String last = path.substring(path.lastIndexOf('/') + 1);
        return last.matches("[0-9]+") ? Integer.valueOf(last) : null;
    }

    static void answer(HttpExchange exchange, int status, String text) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, text.length());
        exchange.getResponseBody().write(text.getBytes());
        exchange.close();
    }
}
