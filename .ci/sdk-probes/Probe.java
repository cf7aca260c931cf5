import java.net.URI;
import java.util.*;
import java.util.concurrent.*;
import software.amazon.awssdk.core.util.VersionInfo;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.model.*;

/** Usage: java -cp JARS Probe.java ENDPOINT CLIENTS TABLE... See scenarios/validation/dynamodb/sdk-presets.test.ts. */
public class Probe {
  public static void main(String[] arguments) {
    System.out.println(VersionInfo.SDK_VERSION);
    var backoffs = new CopyOnWriteArrayList<Long>();
    // Both clients have the same retry strategy, but only the asynchronous one takes a scheduler.
    var scheduler = new ScheduledThreadPoolExecutor(1) {
      @Override
      public ScheduledFuture<?> schedule(Runnable retry, long delay, TimeUnit unit) {
        backoffs.add(unit.toMillis(delay));
        return super.schedule(retry, 0, unit);
      }
    };
    for (int client = 0; client < Integer.parseInt(arguments[1]); client++) {
      var db = DynamoDbAsyncClient.builder()
          .endpointOverride(URI.create(arguments[0]))
          .overrideConfiguration(it -> it.scheduledExecutorService(scheduler))
          .build();
      for (String table : Arrays.copyOfRange(arguments, 2, arguments.length)) {
        backoffs.clear();
        try {
          db.getItem(it -> it.tableName(table).key(Map.of("id", AttributeValue.fromS("a")))).join();
        } catch (CompletionException error) {
          if (!(error.getCause() instanceof DynamoDbException)) throw error;
        }
        System.out.println(backoffs);
      }
    }
    System.exit(0);
  }
}
