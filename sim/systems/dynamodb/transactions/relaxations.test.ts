/**
 * Tests each relaxation from ATC '23, §4, in a fleet: cancellations decrease and no check fails.
 */

import test from "ava";
import { transactionsSerializable } from "../../../../properties/checks/histories/transactions-serializable.ts";
import { noItemIsPreparedForever } from "../../../../properties/systems/dynamodb/finals/no-item-is-prepared-forever.ts";
import { clockOffset } from "../../../faults/clock-offset.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import type { Config } from "../config.ts";
import { runTrial, serializableButUnread } from "../small-fleet.test-helper.ts";

const withReaders = { transactWrite: 0.4, transactGet: 0.2, put: 0.2, get: 0.2 };
const writersOnly = { transactWrite: 0.8, put: 0.2 };

/**
 * In a workload of only write transactions, one coordinator's clock is behind, so its transactions
 * have old timestamps.
 */
const behind = clockOffset({
  machine: "coordinator-a-1",
  by: ms(-20),
  from: ms(0),
  until: seconds(2),
});

const runWith = (system: Partial<Config>, mix: typeof withReaders | typeof writersOnly) =>
  runTrial({
    system,
    perSecond: 200,
    faults: mix === writersOnly ? [behind] : [],
    load: { mix, transactions: { items: 2 } },
    judged: [transactionsSerializable, noItemIsPreparedForever],
  });

const mixes = { withReaders, writersOnly };

/**
 * The setting to enable, the operations that should be canceled less often, and the maximum that
 * may remain.
 */
const relaxations = [
  [{ oneRoundReadTransactions: true }, "transactGetsCancelledShare", 0.8, "withReaders"],
  [{ orderWritesBeforePrepared: true }, "singleWritesCancelledShare", 0, "withReaders"],
  [{ orderWritesAfterPrepared: true }, "singleWritesCancelledShare", 0, "withReaders"],
  [{ queueWritesBehindPrepared: true }, "singleWritesCancelledShare", 0, "withReaders"],
  [{ concurrentPrepares: true }, "transactWritesCancelledShare", 0.5, "withReaders"],
  [{ thomasWriteRule: true }, "transactWritesCancelledShare", 0.9, "writersOnly"],
] as const;

for (const [system, measure, left, mix] of relaxations) {
  test(`${Object.keys(system)}: cancellations decrease and transactions stay serializable [slow]`, (t) => {
    const { broken, verdicts, measures } = runWith(system, mixes[mix]);
    t.deepEqual(broken, mix === "writersOnly" ? serializableButUnread : []);
    for (const each of [
      "transactions-are-atomic",
      "timestamps-increase",
      "one-transaction-per-item",
    ]) {
      t.is(verdicts.get(each), "holds", each);
    }
    const before = runWith({}, mixes[mix]).measures[measure]?.value ?? 0;
    const now = measures[measure]?.value ?? 1;
    t.true(before > 0.05);
    t.true(now <= left * before, `${now} of ${before}`);
  });
}

test("all checks hold with every relaxation enabled [slow]", (t) => {
  const all = Object.assign({}, ...relaxations.map(([system]) => system)) as Partial<Config>;
  t.deepEqual(runWith(all, withReaders).broken, []);
  t.deepEqual(runWith(all, writersOnly).broken, serializableButUnread);
});
