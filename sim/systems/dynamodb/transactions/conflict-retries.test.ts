import test from "ava";
import { transactionsSerializable } from "../../../../properties/checks/histories/transactions-serializable.ts";
import { runTrial, serializableButUnread } from "../small-fleet.test-helper.ts";

/** Runs write transactions on two of four items, with up to `transactionAttempts` attempts each. */
const createScenario = (transactionAttempts: number) =>
  runTrial({
    load: { mix: { transactWrite: 1 }, transactions: { items: 2 }, retries: true },
    client: { transactionAttempts },
    judged: [transactionsSerializable],
  });

test("transactions canceled by conflicts eventually succeed if they are retried [slow]", (t) => {
  const once = createScenario(1);
  t.true(once.measures.requestsServed!.value < 0.95);
  t.true(once.measures.rejectedWithTransactionCanceled!.value > 5);
  const often = createScenario(20);
  t.deepEqual(often.broken, serializableButUnread);
  t.is(often.measures.requestsServed!.value, 1);
  t.is(often.measures.requests!.value, once.measures.requests!.value);
});
