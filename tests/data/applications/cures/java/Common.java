// What the Java programs share; project.py describes them.
import com.sun.net.httpserver.HttpServer;
import java.io.FileWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.Security;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

class Common {
    static final String NAME = System.getenv("NAME"), BROKERS = System.getenv("BROKERS");
    static final boolean CURED = System.getenv("CURED").equals("1"), TICKS = System.getenv("ROLE").equals("ticks");
    static final ExecutorService LATER = Executors.newSingleThreadExecutor();

    interface Sender {
        void send(String value) throws Exception;
    }

    // A stopped container has no address, and a client cannot be made without one.
    static void awaitAddress() throws InterruptedException {
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        while (Arrays.stream(BROKERS.split(",")).allMatch(b -> new InetSocketAddress(b.split(":")[0], 0).isUnresolved())) {
            Thread.sleep(500);
        }
    }

    static void work(ConsumerRecord<String, String> record) {
        try (FileWriter stored = new FileWriter("/stored/" + NAME, true)) {
            Thread.sleep(Math.max(0, record.timestamp() + 2000 - System.currentTimeMillis()));
            stored.write(record.value() + "\n");
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static void serve(Sender sender) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            int status = 204;
            try {
                sender.send(new String(exchange.getRequestBody().readAllBytes()));
            } catch (Exception e) {
                status = 503;
            }
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }
}
