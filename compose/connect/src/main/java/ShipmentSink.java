import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Writes one row for each order, however often it gets the order. */
public final class ShipmentSink extends SinkConnector {
    private static final ConfigDef SETTINGS = new ConfigDef()
            .define("connection.url", Type.STRING, Importance.HIGH, "The database.")
            .define("max.retries", Type.INT, 10, Importance.MEDIUM, "How often a failed write is repeated.")
            .define("retry.backoff.ms", Type.LONG, 1000, Importance.MEDIUM, "The wait before each repetition.");
    private Map<String, String> settings;

    @Override public String version() { return "1"; }
    @Override public ConfigDef config() { return SETTINGS; }
    @Override public void start(Map<String, String> given) { settings = given; }
    @Override public void stop() {}
    @Override public Class<? extends Task> taskClass() { return Writer.class; }
    @Override public List<Map<String, String>> taskConfigs(int tasks) { return Collections.nCopies(tasks, settings); }

    public static final class Writer extends SinkTask {
        private AbstractConfig config;
        private Connection connection;
        private int failures;

        @Override public String version() { return "1"; }
        @Override public void start(Map<String, String> given) { config = new AbstractConfig(SETTINGS, given, false); }
        @Override public void stop() {}

        @Override
        public void put(Collection<SinkRecord> records) {
            try {
                for (SinkRecord record : records) {
                    write(String.valueOf(record.value()));
                }
                failures = 0;
            } catch (SQLException e) {
                if (++failures > config.getInt("max.retries")) {
                    throw new ConnectException(e);
                }
                context.timeout(config.getLong("retry.backoff.ms"));
                throw new RetriableException(e);
            }
        }

        private void write(String order) throws SQLException {
            if (connection == null || connection.isClosed()) {
                connection = DriverManager.getConnection(config.getString("connection.url"));
            }
            try (PreparedStatement insert = connection.prepareStatement("insert into shipments values (?) on conflict do nothing")) {
                insert.setString(1, order);
                insert.executeUpdate();
            }
        }
    }
}
