import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** A billing service, with the JDK's HTTP server, JDBC and HikariCP. */
public class Server {
  private static final Pattern ROUTE = Pattern.compile("POST /customers/(\\d{1,9})/invoices");
  private static final Gson JSON = new Gson();

  record NewInvoice(long order, int cents) {}

  static void main() throws IOException {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(System.getenv("DATABASE_URL"));
    pool.setConnectionTimeout(1000);
    pool.setInitializationFailTimeout(-1); // Start even while the database is down.
    // Without it, HikariCP asks for the default once, and never connects if that reply is lost.
    pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    // Without it, a query whose reply is lost holds its connection forever.
    pool.addDataSourceProperty("socketTimeout", "1");
    // Without it, a paused or disconnected instance holds its locks forever.
    pool.addDataSourceProperty("options", "-c idle_in_transaction_session_timeout=1000");
    var invoices = new Invoices(pool, "true".equals(System.getenv("FIXED")));

    var server = HttpServer.create(new InetSocketAddress(3000), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(handle(exchange, invoices), -1);
          }
        });
    server.start();
  }

  private static int handle(HttpExchange exchange, Invoices invoices) throws IOException {
    var route = ROUTE.matcher(exchange.getRequestMethod() + " " + exchange.getRequestURI());
    if (!route.matches()) {
      return 404;
    }
    try (var reader = new InputStreamReader(exchange.getRequestBody(), UTF_8)) {
      var body = JSON.fromJson(reader, NewInvoice.class);
      if (body == null) {
        return 400;
      }
      var id = invoices.issue(Integer.parseInt(route.group(1)), body.order(), body.cents());
      exchange.getResponseHeaders().set("Location", "/invoices/" + id);
      return 201;
    } catch (JsonParseException _) {
      return 400;
    } catch (SQLException error) {
      System.err.println(error);
      return 500;
    }
  }
}
