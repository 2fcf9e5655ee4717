// With BUGS=1 it keeps two defaults: at_least_once, and the end at a record that is no JSON.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

public class Numbering extends ContextualFixedKeyProcessor<String, Numbering.Order, Numbering.Order> {
    static final String BROKERS = "kafka:9092";
    static final ObjectMapper JSON = new ObjectMapper();

    public record Order(String id, String item, long number) {}

    @Override
    public void process(FixedKeyRecord<String, Order> record) {
        KeyValueStore<String, Long> counts = context().getStateStore("counts");
        long number = Optional.ofNullable(counts.get(record.key())).orElse(0L) + 1;
        counts.put(record.key(), number);
        context().forward(record.withValue(new Order(record.value().id(), record.key(), number)));
    }

    static Order parse(String topic, byte[] bytes) {
        try {
            return JSON.readValue(bytes, Order.class);
        } catch (IOException e) {
            throw new SerializationException(e);
        }
    }

    static Topology topology() {
        Serde<Order> orders = Serdes.serdeFrom((topic, order) -> JSON.valueToTree(order).toString().getBytes(), Numbering::parse);
        StreamsBuilder builder = new StreamsBuilder();
        builder.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("counts"), Serdes.String(), Serdes.Long()));
        builder.stream("orders", Consumed.with(Serdes.String(), orders))
            .selectKey((key, order) -> order.item())
            .repartition(Repartitioned.with(Serdes.String(), orders).withName("by-item"))
            .processValues(Numbering::new, "counts")
            .to("numbered", Produced.with(Serdes.String(), orders));
        return builder.build();
    }

    // Streams does not start without its source topic.
    static void createSource() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", BROKERS))) {
            admin.createTopics(List.of(new NewTopic("orders", Optional.empty(), Optional.empty()))).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        settings.put("application.id", "numbering");
        settings.put("bootstrap.servers", BROKERS);
        if (!"1".equals(System.getenv("BUGS"))) {
            settings.put("processing.guarantee", "exactly_once_v2");
            settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        }
        createSource();
        KafkaStreams streams = new KafkaStreams(topology(), settings);
        streams.setUncaughtExceptionHandler(e -> e.getCause() instanceof SerializationException
            ? StreamThreadExceptionResponse.SHUTDOWN_CLIENT
            : StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
        while (streams.state() != KafkaStreams.State.ERROR) {
            Thread.sleep(200);
        }
        System.exit(1);
    }
}
