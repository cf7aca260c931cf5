import test from "ava";
import { append, emptyLog, type Lsn } from "../../../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { Step } from "../../../contracts/property.ts";
import { transactionsAreAtomic } from "./transactions-are-atomic.ts";

/** The timestamp of the transaction, and that of a later single write. */
const [stamp, later] = [65, 128];
const transaction = { id: "t1", stamp };

type Commit = readonly [table: string, record: object];

const commitItem = (key: string): readonly Commit[] => [
  ["orders", { key, extras: { transaction } }],
  ["orders", { key, extras: { stamp } }],
];

const repeatPrepare = (key: string): readonly Commit[] => [
  ["orders", { key, extras: { stamp: later } }],
  ["orders", { key, extras: { stamp: later, transaction } }],
  ["orders", { key, extras: { stamp: later } }],
];

/** Commits the records, and then the ledger entry that completes a transaction of two items. */
function checkCompletion(commits: readonly Commit[]): string | undefined {
  const value = JSON.stringify({ stage: "completed", stamp, actions: [{}, {}] });
  const watcher = transactionsAreAtomic.watch({} as never);
  const log = emptyLog<LogRecord>(1 as Lsn);
  for (const [table, record] of [...commits, ["ledger", { key: "t1", value }] as const]) {
    append(log, { ...record, lsn: log.last + 1 } as LogRecord);
    const state = { setup: { table }, committed: log.last, log };
    const problem = watcher.after({ by: () => ({ actor: { state } }) } as unknown as Step);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

test("a repeated prepare of an overwritten item does not break atomicity", (t) => {
  t.is(checkCompletion([...commitItem("a"), ...commitItem("b"), ...repeatPrepare("a")]), undefined);
});

test("a repeated prepare of one item does not hide that another was never written", (t) => {
  t.regex(
    checkCompletion([...commitItem("a"), ...repeatPrepare("a")]) ?? "",
    /1 of 2 items written, expected 2/,
  );
});
