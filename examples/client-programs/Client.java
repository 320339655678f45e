import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Redis client for dsp. One JVM serves all sessions, each on its own thread. */
public class Client {
  public static void main(String[] args) throws IOException {
    // A bug in the client must end the run. Otherwise it would look like a server that hangs.
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      System.exit(1);
    });
    Map<String, Session> sessions = new HashMap<>();
    BufferedReader stdin = new BufferedReader(new InputStreamReader(System.in));
    for (String line = stdin.readLine(); line != null; line = stdin.readLine()) {
      Request request = new Request(line);
      if (request.get("call").equals("init")) {
        request.respond("ok", ",\"shared\":true");
        continue;
      }
      Session session = sessions.computeIfAbsent(request.get("session"), number -> new Session());
      session.thread.execute(() -> session.serve(request));
      if (request.get("call").equals("close")) {
        sessions.remove(request.get("session"));
        session.thread.shutdown();
      }
    }
    System.exit(0); // Does not wait for calls that hang.
  }
}

class Session {
  final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Socket socket = new Socket();
  private BufferedReader replies;

  void serve(Request request) {
    try {
      List<String> value = null;
      switch (request.get("call")) {
        case "connect" -> connect(request);
        case "close" -> socket.close();
        case "add-to-set" -> redis("SADD", request);
        case "read-set" -> value = readSet(request);
        default -> throw new IllegalArgumentException("unknown call " + request.get("call"));
      }
      request.respond("ok", ",\"value\":" + value);
    } catch (IOException error) { // The server may have carried out the command.
      String reason = error.toString().replaceAll("[^\\w .:-]", " ");
      request.respond("info", ",\"error\":\"" + reason + "\"");
    }
  }

  private void connect(Request request) throws IOException {
    int port = Integer.parseInt(request.get("port"));
    int timeoutMs = Integer.parseInt(request.get("timeoutMs"));
    socket.connect(new InetSocketAddress(request.get("host"), port), timeoutMs);
    socket.setSoTimeout(timeoutMs);
    replies = new BufferedReader(new InputStreamReader(socket.getInputStream()));
  }

  private List<String> readSet(Request request) throws IOException {
    int count = Integer.parseInt(redis("SMEMBERS", request).substring(1));
    List<String> elements = new ArrayList<>();
    while (elements.size() < count) {
      readLine(); // Each element follows a line with its length.
      elements.add(readLine());
    }
    return elements;
  }

  /** Stands in for your driver. Sends one command, and returns the first line of the reply. */
  private String redis(String command, Request request) throws IOException {
    String line = command + " " + request.get("args").replace(',', ' ') + "\r\n";
    socket.getOutputStream().write(line.getBytes());
    return readLine();
  }

  /** BufferedReader.readLine would accept a number that a lost connection has cut short. */
  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = replies.read(); next != '\n'; next = replies.read()) {
      if (next < 0) throw new IOException("connection closed");
      line.append((char) next);
    }
    if (line.charAt(0) == '-') throw new IOException(line.toString().strip());
    return line.toString().strip();
  }
}

/** Stands in for your JSON library. It reads only the simple fields that this example needs. */
class Request {
  private static final Pattern FIELD =
      Pattern.compile("\"(\\w+)\":(?:\\[([^\\]]*)|\"?([^\",{}]+))");
  private final Map<String, String> fields = new HashMap<>();

  Request(String line) {
    Matcher field = FIELD.matcher(line);
    while (field.find()) {
      String list = field.group(2);
      fields.putIfAbsent(field.group(1), list != null ? list : field.group(3));
    }
  }

  String get(String name) {
    return fields.get(name);
  }

  void respond(String type, String moreFields) {
    synchronized (System.out) {
      System.out.println("{\"id\":" + get("id") + ",\"type\":\"" + type + "\"" + moreFields + "}");
      System.out.flush();
    }
  }
}
