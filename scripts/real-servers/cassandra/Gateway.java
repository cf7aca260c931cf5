import com.datastax.oss.driver.api.core.*;
import com.datastax.oss.driver.api.core.config.*;
import com.datastax.oss.driver.api.core.cql.*;
import com.datastax.oss.driver.api.core.metadata.*;
import com.datastax.oss.driver.api.core.servererrors.*;
import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import javax.management.ObjectName;
import javax.management.remote.*;

/**
 * The clients of one zone, with the protocol of ../gateway.ts. Most results depend on the Java
 * driver's load balancing, so another driver cannot replace it.
 */
public class Gateway {
  record Client(CqlSession session, PreparedStatement get, PreparedStatement put) {}

  static final ObjectMapper json = new ObjectMapper();
  static final List<CqlSession> sessions = new ArrayList<>();
  static final List<Client> clients = new ArrayList<>();
  static JsonNode options;
  static byte[] padding;

  public static void main(String[] arguments) throws IOException {
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      var command = json.readTree(line);
      try {
        run(command).whenComplete((result, error) -> respond(command, result, error));
      } catch (Exception error) {
        respond(command, null, error);
      }
    }
    System.exit(0);
  }

  static CompletionStage<Integer> run(JsonNode command) throws Exception {
    switch (command.get("kind").asText()) {
      case "setup" -> runOnEveryNode(command);
      case "reset-snitch" -> resetSnitch(command.get("address").asText());
      case "open" -> open(command);
      case "close" -> close();
      default -> { return send(command); }
    }
    return CompletableFuture.completedFuture(null);
  }

  static CqlSession connect(JsonNode command) {
    var config = DriverConfigLoader.programmaticBuilder()
        .withString(DefaultDriverOption.PROTOCOL_VERSION, "V5")
        .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
        .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1);
    var builder = CqlSession.builder().withLocalDatacenter("dc1").withConfigLoader(config.build());
    for (var address : command.get("addresses"))
      builder.addContactPoint(new InetSocketAddress(address.asText(), 9042));
    var session = builder.withNodeStateListener(new NodeStateListenerBase() {
      @Override public void onUp(Node node) { log(node, "up"); }
      @Override public void onDown(Node node) { log(node, "down"); }
    }).build();
    sessions.add(session);
    return session;
  }

  static void log(Node node, String state) {
    System.err.println(Instant.now() + " driver: " + node.getEndPoint() + " is " + state);
  }

  static void runOnEveryNode(JsonNode command) {
    close();
    var session = connect(command);
    session.setSchemaMetadataEnabled(false);
    var nodes = session.getMetadata().getNodes().values();
    if (nodes.size() < command.get("addresses").size())
      throw new IllegalStateException("a node has not joined the ring");
    for (var cql : command.get("statements"))
      for (var node : nodes)
        session.execute(SimpleStatement.newInstance(cql.asText())
            .setNode(node).setConsistencyLevel(ConsistencyLevel.ALL).setTimeout(Duration.ofSeconds(30)));
  }

  /** Replaces the node's dynamic snitch, which would remember an earlier trial for ten minutes. */
  static void resetSnitch(String address) throws Exception {
    var url = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + address + ":7199/jmxrmi");
    try (var connector = JMXConnectorFactory.connect(url)) {
      connector.getMBeanServerConnection().invoke(
          new ObjectName("org.apache.cassandra.db:type=StorageService"),
          "updateSnitch",
          new Object[] {"PropertyFileSnitch", true, null, null, null},
          new String[] {"java.lang.String", "java.lang.Boolean", "java.lang.Integer", "java.lang.Integer", "java.lang.Double"});
    }
  }

  /** Each trial has new sessions, because a session remembers requests without a response. */
  static void open(JsonNode command) {
    close();
    options = command.get("options");
    padding = new byte[options.get("valueBytes").asInt()];
    new Random().nextBytes(padding);
    String keyspace = command.get("keyspace").asText();
    while (clients.size() < command.get("clients").asInt()) {
      var session = connect(command);
      if (session.getMetadata().getTokenMap().orElseThrow().getReplicas(keyspace, ByteBuffer.allocate(1)).isEmpty())
        throw new IllegalStateException("the session does not know the replicas yet");
      clients.add(new Client(session,
          session.prepare("SELECT v, padding FROM " + keyspace + ".items WHERE k = ?"),
          session.prepare("INSERT INTO " + keyspace + ".items (k, v, padding) VALUES (?, ?, ?)")));
    }
    System.gc();
  }

  static void close() {
    sessions.forEach(CqlSession::forceCloseAsync);
    sessions.clear();
    clients.clear();
  }

  static CompletionStage<Integer> send(JsonNode request) {
    var client = clients.get(request.get("client").asInt());
    boolean isPut = request.get("kind").asText().equals("put");
    String key = request.get("key").asText();
    var prepared = isPut ? client.put : client.get;
    var values = isPut
        ? new Object[] {key, request.get("value").asInt(), ByteBuffer.wrap(padding)}
        : new Object[] {key};
    // A simple statement has no routing key.
    Statement<?> statement = options.at("/settings/tokenAware").asText().equals("on")
        ? prepared.bind(values)
        : SimpleStatement.newInstance(prepared.getQuery(), values);
    var level = DefaultConsistencyLevel.valueOf(options.get(isPut ? "writeLevel" : "readLevel").asText());
    return client.session.executeAsync(statement.setConsistencyLevel(level))
        .thenApply(AsyncResultSet::one)
        .thenApply(row -> row == null ? null : row.getInt(0));
  }

  static void respond(JsonNode command, Integer result, Throwable error) {
    var response = json.createObjectNode().put("id", command.get("id").asInt());
    if (result != null) response.put("result", result);
    if (error != null) response.put("error", classify(error)).put("message", error.toString());
    System.out.println(response);
  }

  /** Returns the model's name for the error. */
  static String classify(Throwable error) {
    if (error instanceof CompletionException) return classify(error.getCause());
    if (error instanceof NoNodeAvailableException) return "no-host-available";
    if (error instanceof AllNodesFailedException all)
      return classify(all.getAllErrors().values().iterator().next().get(0));
    if (error instanceof UnavailableException) return "unavailable";
    if (error instanceof ReadTimeoutException) return "read-timeout";
    if (error instanceof WriteTimeoutException) return "write-timeout";
    return error instanceof DriverTimeoutException ? "time-out" : "connection-reset";
  }
}
