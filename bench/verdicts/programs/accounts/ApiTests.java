import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Opens an account and deposits into it. The JDK's client adds "Upgrade: h2c" to its requests. */
class ApiTests {
  static final HttpClient client = HttpClient.newHttpClient();

  public static void main(String[] args) throws Exception {
    String account = post("/accounts", "{}");
    post("/deposits", account);
  }

  static String post(String path, String body) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("BASE_URL") + path))
        .header("content-type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(body))
        .build();
    var response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) throw new AssertionError(path + ": " + response.statusCode());
    return response.body();
  }
}
