import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;

@ImportAutoConfiguration(KafkaAutoConfiguration.class)
class WithSpring extends Common {
    static final String[] SHARED = {
        "logging.level.root=warn",
        "spring.kafka.bootstrap-servers=" + BROKERS,
        "spring.kafka.properties.socket.connection.setup.timeout.ms=2000",
        "spring.kafka.consumer.group-id=" + NAME,
        "spring.kafka.consumer.auto-offset-reset=earliest",
        "spring.kafka.consumer.auto-commit-interval=300ms",
        "spring.kafka.consumer.heartbeat-interval=1s",
        "spring.kafka.consumer.properties.session.timeout.ms=6000"};
    static final String[] BUGS = {"spring.kafka.producer.acks=1", "spring.kafka.consumer.enable-auto-commit=true"};
    static final String[] CURES = {
        "spring.kafka.producer.acks=all",
        "spring.kafka.producer.properties.enable.idempotence=true",
        "spring.kafka.consumer.enable-auto-commit=false",
        "spring.kafka.listener.ack-mode=manual"};

    static class Careless {
        @KafkaListener(topics = "${NAME}")
        void read(ConsumerRecord<String, String> record) {
            LATER.execute(() -> work(record));
        }
    }

    static class Cured {
        @KafkaListener(topics = "${NAME}")
        void read(ConsumerRecord<String, String> record, Acknowledgment acknowledgment) {
            LATER.execute(() -> {
                work(record);
                acknowledgment.acknowledge();
            });
        }
    }

    @SuppressWarnings("unchecked")
    public static void main(String[] arguments) throws Exception {
        awaitAddress();
        KafkaTemplate<String, String> kafka = new SpringApplicationBuilder(WithSpring.class, CURED ? Cured.class : Careless.class)
            .web(WebApplicationType.NONE).properties(SHARED).properties(CURED ? CURES : BUGS).run().getBean(KafkaTemplate.class);
        serve(value -> {
            var sent = kafka.send(new ProducerRecord<>(NAME, value, value));
            if (CURED) {
                sent.get();
            }
        });
    }
}
