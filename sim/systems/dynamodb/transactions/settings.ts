/** Settings for transactions, which `config.ts` includes. */

import { ms, seconds } from "../../../kernel/time.ts";
import { count, duration, onOff } from "../../../parts/settings/setting.ts";

export const transactionSettings = {
  coordinatorRetryInterval: duration({
    default: ms(50),
    meaning:
      "How often a transaction coordinator retries a request that was rejected because the partition had no leader.",
    source: "assumption: ATC '23 says that the coordinator waits for all responses, but not how",
  }),
  coordinatorAttemptTimeout: duration({
    default: ms(1_200),
    meaning:
      "How long a transaction coordinator waits for a response before it tries another router.",
    source:
      "assumption: longer than `routerDeadline`, the time within which a router always responds",
  }),
  coordinatorCpuTime: duration({
    default: ms(0.1),
    meaning: "CPU time for a transaction coordinator to route one request to an item's leader.",
    source: "assumption: half the time of a request router, which also authorizes requests",
  }),
  transactionItemDelay: duration({
    default: ms(0.8),
    meaning: "Time that each item after the tenth adds to a write transaction, before it begins.",
    source:
      "fitted to a mean of 90 ms for 100 items (Houlihan, dynamodb-latency-harness); AWS has not published the cause",
  }),
  stalledTransactionTimeout: duration({
    default: seconds(5),
    meaning: "Age at which an unfinished transaction is considered abandoned and is recovered.",
    source:
      "API reference, TransactWriteItems: a retry 5 s after the first attempt may recover it; ATC '23, §3.5, gives no number",
    caution:
      "If this is shorter than the slowest failover, several coordinators may finish the same transaction.",
  }),
  ledgerScanInterval: duration({
    default: seconds(10),
    meaning:
      "How often a recovery manager scans the transaction ledger. Each scan starts at a different key.",
    source: "assumption; ATC '23, §3.5: periodically",
  }),
  ledgerScanEntries: count({
    default: 1_000,
    meaning: "Maximum number of transaction ledger entries read in one scan.",
    source: "assumption; ATC '23, §3.5: up to thousands",
  }),
  idempotencyTokenTtl: duration({
    default: seconds(600),
    meaning:
      "How long a finished transaction stays in the ledger and its idempotency token remains valid.",
    source: "API reference, TransactWriteItems: 10 minutes after it finished",
  }),
  maxReadTransactionRounds: count({
    default: 2,
    meaning:
      "Maximum number of rounds in a read transaction. It is canceled unless two consecutive rounds return the same versions.",
    source: "assumption; ATC '23, §3.4: two rounds, and a coordinator may try more",
  }),
  oneRoundReadTransactions: onOff({
    default: false,
    meaning:
      "A read transaction gets a timestamp and finishes in one round if no item has changed since then. The items " +
      "record the timestamp. Only a rejected round uses another of the `maxReadTransactionRounds`.",
    source: "ATC '23, §4 (GetItemWithTimestamp); AWS has not said whether this is in production",
    caution:
      "A write transaction is canceled if it reaches an item after a read transaction with a later timestamp.",
  }),
  readsBypassPrepared: onOff({
    default: true,
    meaning:
      "A single-item read of an item prepared by a transaction returns the value from before the transaction.",
    source: "ATC '23, §4; Fig. 11 shows no canceled GetItem",
  }),
  orderWritesBeforePrepared: onOff({
    default: false,
    meaning:
      "A single-item write to an item prepared by a transaction runs immediately and is ordered before the transaction, " +
      "unless the transaction has a condition on the item.",
    source:
      "ATC '23, §4; Fig. 11 shows canceled UpdateItem requests, so this was not in production",
  }),
  queueWritesBehindPrepared: onOff({
    default: false,
    meaning:
      "A single-item write to an item prepared by a transaction waits and runs after the transaction.",
    source:
      "ATC '23, §4 (buffering); Fig. 11 shows canceled UpdateItem requests, so this was not in production",
    caution: "If a transaction stalls, clients that write its items wait until they time out.",
  }),
  singlePartitionFastPath: onOff({
    default: false,
    meaning:
      "A write transaction with no idempotency token and a single partition key is checked and applied by " +
      "the partition's leader in one round, without the ledger.",
    source: "ATC '23, §4; AWS has not said whether this is in production",
    caution:
      "If the response is lost, there is no way to tell whether the transaction was applied.",
  }),
  thomasWriteRule: onOff({
    default: false,
    meaning:
      "A transactional put or delete that is older than the item's last write is accepted and then " +
      "skipped, unless that last write depended on the item's value.",
    source: "ATC '23, §4; AWS has not said whether this is in production",
    caution:
      "Read transactions then record timestamps, which cancel older write transactions that arrive later.",
  }),
  concurrentPrepares: onOff({
    default: false,
    meaning:
      "Several transactions can prepare the same item if all of them put or delete it unconditionally.",
    source: "ATC '23, §4; AWS has not said whether this is in production",
    caution:
      "Read transactions then record timestamps, which cancel older write transactions that arrive later.",
  }),
  orderWritesAfterPrepared: onOff({
    default: false,
    meaning:
      "An unconditional put or delete of an item prepared by a transaction runs " +
      "immediately and is ordered after the transaction, whose own write to the item is then skipped.",
    source: "ATC '23, §4; AWS has not said whether this is in production",
  }),
} as const;
