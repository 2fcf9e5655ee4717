// With BUGS=1 the result of send() is dropped, the default error handler skips an order after ten tries, and a record
// that is no JSON stops the listener.
package shop;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class Shop {
    static final boolean BUGS = "1".equals(System.getenv("BUGS"));

    public record Order(String id, String item) {}

    private final KafkaTemplate<String, Order> kafka;
    private final JdbcTemplate database;

    Shop(KafkaTemplate<String, Order> kafka, JdbcTemplate database) {
        this.kafka = kafka;
        this.database = database;
    }

    public static void main(String[] arguments) {
        new SpringApplicationBuilder(Shop.class).profiles(BUGS ? "bugs" : "correct").run(arguments);
    }

    @PostMapping("/orders")
    void take(@RequestBody Order order) throws Exception {
        var sent = kafka.send("orders", order.id(), order);
        if (!BUGS) {
            sent.get();
        }
    }

    @KafkaListener(topics = "orders")
    void store(Order order) {
        database.update("insert into orders values (?, ?) on conflict do nothing", order.id(), order.item());
    }

    @Bean
    @Profile("correct")
    static DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
