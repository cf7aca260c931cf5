import static org.junit.jupiter.api.Assertions.assertEquals;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.*;

import java.util.Map;
import org.junit.jupiter.api.*;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.*;

/** Two ways to deposit money. Neither knows about Quorate. */
class AccountsTest {
  // The SDK reads AWS_ENDPOINT_URL, the Region and the credentials from the environment.
  static final DynamoDbClient db = DynamoDbClient.create();
  static final Map<String, AttributeValue> amount = Map.of(":amount", fromN("10"));

  @BeforeAll
  static void createTable() {
    db.createTable(table -> table.tableName("accounts")
        .attributeDefinitions(it -> it.attributeName("id").attributeType("S"))
        .keySchema(it -> it.attributeName("id").keyType("HASH"))
        .billingMode(BillingMode.PAY_PER_REQUEST));
    db.waiter().waitUntilTableExists(it -> it.tableName("accounts"));
  }

  /** If the response is lost, the SDK retries and the amount is added twice. */
  @Test
  void buggyDeposit() {
    db.updateItem(it -> it.tableName("accounts").key(key("alice"))
        .updateExpression("ADD balance :amount").expressionAttributeValues(amount));
    assertEquals("10", getBalance("alice"));
  }

  /** The SDK gives a transaction an idempotency token, so a retry has no effect. */
  @Test
  void fixedDeposit() {
    var update = Update.builder().tableName("accounts").key(key("bob"))
        .updateExpression("ADD balance :amount").expressionAttributeValues(amount).build();
    db.transactWriteItems(it -> it.transactItems(item -> item.update(update)));
    assertEquals("10", getBalance("bob"));
  }

  static Map<String, AttributeValue> key(String id) {
    return Map.of("id", fromS(id));
  }

  static String getBalance(String id) {
    return db.getItem(it -> it.tableName("accounts").key(key(id)).consistentRead(true))
        .item().get("balance").n();
  }
}
