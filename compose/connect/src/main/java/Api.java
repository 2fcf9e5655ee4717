import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Stores each order together with its event. The body of a request is the order's id. */
public final class Api {
    private static final String DATABASE = "jdbc:postgresql://shop/postgres?user=postgres&password=example-password";
    private static final String INSERT = "with o as (insert into orders values (?) returning id) "
            + "insert into outbox (aggregatetype, aggregateid, payload) select 'orders', id, id from o";
    private static Connection connection;

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", Api::respond);
        server.start();
    }

    private static void respond(HttpExchange request) throws IOException {
        String id = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        int status = 201;
        try {
            store(id);
        } catch (SQLException e) {
            System.err.println("order " + id + " is refused: " + e);
            status = 503;
        }
        request.sendResponseHeaders(status, -1);
        request.close();
    }

    private static void store(String id) throws SQLException {
        if (connection == null || connection.isClosed()) {
            connection = DriverManager.getConnection(DATABASE);
        }
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setString(1, id);
            insert.executeUpdate();
        }
    }
}
