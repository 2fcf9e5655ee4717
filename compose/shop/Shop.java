// The service `api` of compose.yaml. After a change, compile.sh writes Shop.base64 again.
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

class Shop {
    static final boolean WAITS = System.getenv("WAIT_FOR_KAFKA").equals("true");

    static final KafkaProducer<byte[], byte[]> PRODUCER = new KafkaProducer<>(Map.of(
        "bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"),
        "acks", System.getenv("ACKS"),
        "enable.idempotence", System.getenv("IDEMPOTENCE")), new ByteArraySerializer(), new ByteArraySerializer());

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", Shop::order);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    static void order(HttpExchange exchange) throws IOException {
        int status = 201;
        try {
            Future<?> sent = PRODUCER.send(new ProducerRecord<>("orders", exchange.getRequestBody().readAllBytes()));
            if (WAITS) {
                sent.get();
            }
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            status = 503;
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }
}
