import test from "ava";
import { classifyError, spendQuota } from "../../client/retry.ts";
import { clientSettings } from "../../client/settings.ts";
import { defaults } from "../../parts/settings/setting.ts";
import { dynamodbDriver } from "./driver.ts";

const settings = defaults(clientSettings);

test("each error is retried as the API model and the SDK sources specify", (t) => {
  const table = {
    // ReplicatedWriteConflictException has the retryable trait but is not a throttling error.
    "replicated-write-conflict": "transient",
    // ProvisionedThroughputExceeded-, Throttling-, LimitExceededException, RequestLimitExceeded
    throttled: "throttling",
    // TransactionInProgressException
    "in-progress": "throttling",
    // InternalServerError, 500, 502, 503, 504, timeouts and lost connections
    "no-leader": "transient",
    "leader-changed": "transient",
    "no-answer": "transient",
    "time-out": "transient",
    "transaction-conflict": "final",
    "transaction-canceled": "final",
    "condition-failed": "final",
    "item-collection-size-limit": "final",
    "idempotent-parameter-mismatch": "final",
    // ValidationException
    unsupported: "final",
    "item-too-large": "final",
    "key-too-long": "final",
    "transaction-too-large": "final",
  } as const;
  for (const [error, expected] of Object.entries(table)) {
    t.is(classifyError(error as keyof typeof table, dynamodbDriver.retries), expected, error);
  }
  const cost = (error: keyof typeof table) => {
    const kind = classifyError(error, dynamodbDriver.retries);
    return kind === "final" ? undefined : spendQuota({ quota: 500, setup: { settings } }, kind);
  };
  t.is(cost("replicated-write-conflict"), 14);
  t.is(cost("throttled"), 5);
  t.is(cost("in-progress"), 5);
  t.is(cost("time-out"), 14);
});
