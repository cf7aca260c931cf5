/**
 * Tests interactive transactions, using transfers that read both accounts, wait, and write both.
 */

import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { singleCopy } from "../../systems/single-copy.ts";
import { runScenario } from "../run.ts";
import { holds } from "../scenario.ts";
import { lockingStore } from "./locking-store.test-helper.ts";

const [accounts, opening] = [4, 100];

function run(
  isolation?: string,
  system: System = lockingStore(),
  mode: "fast" | "check" = "fast",
  more: Partial<TransactionChoice> = {},
) {
  const scenario = {
    name: "interactive",
    question: "Are transactions of several requests isolated?",
    source: "tests",
    claims: [],
    topology: {
      zones: [{ name: "a", machines: 1, clients: 4 }],
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    workload: closedLoop({
      mix: { transaction: 1 },
      keys: uniformKeys({ keys: 1 }),
      transactions: {
        items: accounts,
        writes: { accounts, opening, amount: 1 },
        think: [ms(1), ms(5)],
        ...(isolation === undefined ? {} : { isolation }),
        ...more,
      },
      think: constant(ms(5)),
    }),
    faults: [],
    duration: seconds(2),
    settle: seconds(1),
    seeds: { first: 1, count: 1 },
    cases: [{ system, expect: [holds(transactionsSerializable), holds(linearizable)] }],
  };
  const [recording] = runScenario(scenario, { seed: 1, mode, record: true }).recording.cases;
  const { properties, fingerprint } = recording!.result;
  const verdicts = Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));
  const transfers = recording!.operations.filter(({ kind }) => kind === "transaction");
  const audited = recording!.operations.filter(({ phase }) => phase === "audit");
  const sum = audited.reduce((all, { result }) => all + Number(result), 0);
  return { transfers, verdicts, sum, audited, fingerprint };
}

test("the history records each transfer's reads and writes, and the checker finds a serial order", (t) => {
  const { transfers, verdicts, sum, audited } = run("serializable");
  const done = transfers.filter(({ outcome }) => outcome === "ok");
  t.true(done.length > 50);
  for (const { parts = [] } of done) {
    t.deepEqual(
      parts.map(({ kind }) => kind),
      ["get", "get", "put", "put"],
    );
    const [from, to, debit, credit] = parts;
    t.is(debit!.argument, Number(from!.result) - 1);
    t.is(credit!.argument, Number(to!.result) + 1);
  }
  t.is(verdicts["transactions-serializable"], "holds");
  t.is(verdicts.linearizable, "holds");
  t.is(audited.length, accounts);
  t.is(sum, accounts * opening);
});

test("deadlocked transactions get an error and have no effect", (t) => {
  const { transfers } = run();
  const stuck = transfers.filter(({ error }) => error === "deadlock");
  t.true(stuck.length > 0);
  t.true(stuck.every(({ outcome }) => outcome === "fail"));
});

test("without locks, think time causes lost updates, and the checker names the anomaly", (t) => {
  const { verdicts, sum } = run("read-uncommitted");
  t.is(verdicts["transactions-serializable"], "broken");
  t.not(sum, accounts * opening);
});

test("check mode processes the same events [slow]", (t) => {
  t.is(run("serializable", lockingStore(), "check").fingerprint, run("serializable").fingerprint);
});

test("an unsupported transaction type or isolation level is rejected before the run", (t) => {
  t.throws(() => run(undefined, singleCopy()), {
    instanceOf: RangeError,
    message: "single-copy does not support interactive transactions: remove them from the workload",
  });
  t.throws(() => run("snapshot"), {
    message:
      /locking-store does not support the isolation level "snapshot": expected one of serializable, read-unc/,
  });
  t.throws(() => run("serializable", lockingStore(), "fast", { locks: true }), {
    message: "locking-store does not support locking reads: remove `locks` from the workload",
  });
});
