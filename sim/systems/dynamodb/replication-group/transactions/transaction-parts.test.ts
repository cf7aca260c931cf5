import test from "ava";
import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../../parts/requests/operation.ts";
import { configure } from "../../config.ts";
import type {
  PartAction,
  PreparedPart,
  Timestamp,
  TransactionId,
  WritePart,
} from "../../messages/transactions.ts";
import type { CurrentItem, Outcome } from "../outcome.ts";
import { evaluateWrite } from "../write-evaluation.ts";
import { listPreparedParts } from "./prepared-parts.ts";
import type { TimestampContext } from "./write-timestamps.ts";

/** A timestamp at this many microseconds, with coordinator number 0. */
const stamp = (number: number) => (number * 64) as Timestamp;
const id = (name: string) => name as TransactionId;

const place = { request: 1 as RequestId, table: "orders", key: "k" };
const put: PartAction = { kind: "put", value: "new", bytes: 10 };
const part = (action: PartAction, at = 100, name = "t1"): PreparedPart => ({
  id: id(name),
  stamp: stamp(at),
  action,
});
const prepare = (of: PreparedPart): WritePart => ({ kind: "prepare-part", ...place, part: of });
const commit = (of: PreparedPart): WritePart => ({ kind: "commit-part", ...place, part: of });
const cancel = (name: string): WritePart => ({ kind: "cancel-part", ...place, id: id(name) });

const createContext = (
  deleteStamp = 0,
  changes: Parameters<typeof configure>[0] = {},
): TimestampContext => ({
  deleteStamp: stamp(deleteStamp),
  config: configure(changes),
});

const missing: CurrentItem = { value: undefined, bytes: 0, lsn: 0 as Lsn };
const there: CurrentItem = { value: "old", bytes: 5, lsn: 7 as Lsn, extras: { stamp: stamp(90) } };

/** Returns the item that an outcome produces at position `lsn`. */
function after(outcome: Outcome, lsn: number): CurrentItem {
  if (outcome.kind !== "write") throw new RangeError(`expected a write, got ${outcome.kind}`);
  const { value, bytes, extras } = outcome;
  return { value, bytes, lsn: lsn as Lsn, ...(extras === undefined ? {} : { extras }) };
}

/** Returns the item after one more transaction has prepared it. */
const prepared = (
  item: CurrentItem,
  action: PartAction,
  at = 100,
  name = "t1",
  by: TimestampContext = createContext(),
): CurrentItem => after(evaluateWrite(prepare(part(action, at, name)), item, by), 8);

const conflict = { kind: "refused", reason: "transaction-conflict" } as const;

test("a prepared item keeps its value and the position of its last write", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  t.is(prepared.value, "old");
  t.is(prepared.extras?.made, 7 as Lsn);
  t.deepEqual(prepared.extras?.transaction, part(put));
});

test("only one transaction can prepare an item, and it can repeat its prepare", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  t.deepEqual(evaluateWrite(prepare(part(put, 101, "t2")), prepared, createContext()), conflict);
  t.deepEqual(evaluateWrite(prepare(part(put)), prepared, createContext()), { kind: "nothing" });
});

test("a transaction that is not later than the item's last write is rejected", (t) => {
  t.deepEqual(evaluateWrite(prepare(part(put, 90)), there, createContext()), conflict);
  t.is(evaluateWrite(prepare(part(put, 91)), there, createContext()).kind, "write");
});

test("a missing item uses the partition's last delete as its last write", (t) => {
  t.deepEqual(evaluateWrite(prepare(part(put, 100)), missing, createContext(100)), conflict);
  const placeholder = after(evaluateWrite(prepare(part(put, 101)), missing, createContext(100)), 8);
  t.is(placeholder.value, undefined);
  t.is(placeholder.extras?.transaction?.id, id("t1"));
});

test("a false condition is detected during the prepare", (t) => {
  const demanding = part({ ...put, condition: { kind: "absent" } });
  const refused = { kind: "refused", reason: "condition-failed" };
  t.deepEqual(evaluateWrite(prepare(demanding), there, createContext()), refused);
  t.is(evaluateWrite(prepare(demanding), missing, createContext()).kind, "write");
});

test("an item that would be too large is rejected during the prepare", (t) => {
  const counted: CurrentItem = { ...there, value: 1 };
  for (const [action, item] of [
    [put, there],
    [{ kind: "update", add: 1, bytes: 10 }, counted],
  ] as const) {
    const evaluate = (bytes: number) =>
      evaluateWrite(prepare(part({ ...action, bytes })), item, createContext()) as unknown;
    t.like(evaluate(409_600), { kind: "write" });
    t.deepEqual(evaluate(409_601), { kind: "refused", reason: "unsupported" });
  }
});

test("a commit applies the prepared action with the transaction's timestamp and releases the item", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  const written = after(evaluateWrite(commit(part(put)), prepared, createContext()), 9);
  t.deepEqual(written, { value: "new", bytes: 10, lsn: 9 as Lsn, extras: { stamp: stamp(100) } });
});

test("a duplicate commit changes nothing and reports the version that it created", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  const written = after(evaluateWrite(commit(part(put)), prepared, createContext()), 9);
  t.deepEqual(evaluateWrite(commit(part(put)), written, createContext()), {
    kind: "nothing",
    version: 9,
  });
  t.deepEqual(evaluateWrite(commit(part(put)), there, createContext()), {
    kind: "nothing",
    version: 0,
  });
});

test("a condition check updates only the item's timestamp", (t) => {
  const check = part({ kind: "condition-check", condition: { kind: "exists" } });
  const prepared = after(evaluateWrite(prepare(check), there, createContext()), 8);
  const checked = after(evaluateWrite(commit(check), prepared, createContext()), 9);
  t.is(checked.value, "old");
  t.deepEqual(checked.extras, { stamp: stamp(100), made: 7 as Lsn });
});

test("a delete removes the item and records its timestamp in the partition", (t) => {
  const removal = part({ kind: "delete" });
  const prepared = after(evaluateWrite(prepare(removal), there, createContext()), 8);
  t.like(evaluateWrite(commit(removal), prepared, createContext()), {
    value: undefined,
    extras: undefined,
    deleteStamp: stamp(100),
  });
});

test("a cancel restores the item", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  const released = after(evaluateWrite(cancel("t1"), prepared, createContext()), 9);
  t.is(released.value, "old");
  t.deepEqual(released.extras, { stamp: stamp(90), made: 7 as Lsn });
});

test("a cancel removes the placeholder of a missing item", (t) => {
  const placeholder = after(evaluateWrite(prepare(part(put)), missing, createContext()), 8);
  const released = evaluateWrite(cancel("t1"), placeholder, createContext());
  t.deepEqual(released, { kind: "write", value: undefined, bytes: 0, extras: undefined });
});

test("a cancel for a different transaction changes nothing", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  t.deepEqual(evaluateWrite(cancel("t2"), prepared, createContext()), { kind: "nothing" });
});

const single = { kind: "put", ...place, value: "single", bytes: 6, condition: undefined } as const;

test("a single write to a prepared item is rejected", (t) => {
  const prepared = after(evaluateWrite(prepare(part(put)), there, createContext()), 8);
  t.deepEqual(evaluateWrite(single, prepared, createContext()), conflict);
});

test("a single write gets a non-transaction timestamp just after that of the item it overwrites", (t) => {
  const byTransaction: CurrentItem = { ...there, extras: { stamp: (stamp(90) + 3) as Timestamp } };
  t.is(after(evaluateWrite(single, there, createContext()), 8).extras?.stamp, stamp(91));
  t.is(after(evaluateWrite(single, byTransaction, createContext()), 8).extras?.stamp, stamp(91));
});

test("a transaction that started before a single write can still follow it", (t) => {
  const written = after(evaluateWrite(single, there, createContext()), 8);
  t.is(evaluateWrite(prepare(part(put, 92)), written, createContext()).kind, "write");
});

test("writes have no timestamps if transactions are disabled", (t) => {
  t.is(after(evaluateWrite(single, missing, undefined), 8).extras, undefined);
});

test("a single write ordered before a prepared transaction gets an earlier timestamp, and the transaction's write follows", (t) => {
  const relaxed = createContext(0, { orderWritesBeforePrepared: true });
  const prepared = after(evaluateWrite(prepare(part(put)), there, relaxed), 8);
  const passed = after(evaluateWrite(single, prepared, relaxed), 9);
  t.is(passed.value, "single");
  t.is(passed.extras?.stamp, stamp(91));
  t.is(after(evaluateWrite(commit(part(put)), passed, relaxed), 10).value, "new");
});

test("no write is ordered before a transaction that has checked the item", (t) => {
  const relaxed = createContext(0, { orderWritesBeforePrepared: true });
  const demanding = part({ ...put, condition: { kind: "exists" } });
  const prepared = after(evaluateWrite(prepare(demanding), there, relaxed), 8);
  t.deepEqual(evaluateWrite(single, prepared, relaxed), conflict);
});

test("a put ordered after a prepared transaction wins, and the transaction's write is skipped", (t) => {
  const relaxed = createContext(0, { orderWritesAfterPrepared: true });
  const prepared = after(evaluateWrite(prepare(part(put)), there, relaxed), 8);
  const passed = after(evaluateWrite(single, prepared, relaxed), 9);
  const ended = evaluateWrite(commit(part(put)), passed, relaxed);
  t.like(ended, { kind: "write", value: "single", version: 0 });
  t.deepEqual(after(ended, 10).extras, { stamp: stamp(101), made: 9 as Lsn });
});

test("a delete ordered after a prepared transaction wins, and the transaction does not bring the item back", (t) => {
  const relaxed = createContext(0, { orderWritesAfterPrepared: true });
  const prepared = after(evaluateWrite(prepare(part(put)), there, relaxed), 8);
  const removal = { kind: "delete", ...place, condition: undefined } as const;
  const removed = after(evaluateWrite(removal, prepared, relaxed), 9);
  t.like(evaluateWrite(commit(part(put)), removed, relaxed), { value: undefined, version: 0 });
});

test("an older put is accepted and skipped if no later write depended on the item", (t) => {
  const relaxed = createContext(0, { thomasWriteRule: true });
  const newer = after(evaluateWrite(commit(part(put, 100)), prepared(there, put, 100), relaxed), 9);
  const older = part({ ...put, value: "older" }, 95, "t2");
  t.deepEqual(evaluateWrite(prepare(older), newer, createContext()), conflict);
  const waiting = after(evaluateWrite(prepare(older), newer, relaxed), 10);
  t.like(evaluateWrite(commit(older), waiting, relaxed), { value: "new", version: 0 });
});

test("a put ordered after a late transaction also follows the item's last write", (t) => {
  const relaxed = createContext(0, { thomasWriteRule: true, orderWritesAfterPrepared: true });
  const waiting = prepared(there, put, 80, "t1", relaxed);
  t.is(after(evaluateWrite(single, waiting, relaxed), 9).extras?.stamp, stamp(91));
});

test("a single write is ordered after all reads of the item it overwrites", (t) => {
  const read = {
    ...createContext(0, { oneRoundReadTransactions: true }),
    readTimestamp: stamp(110),
  };
  t.is(after(evaluateWrite(single, there, read), 8).extras?.stamp, stamp(111));
});

test("an older put is rejected after a later update, condition or delete", (t) => {
  const relaxed = createContext(0, { thomasWriteRule: true });
  const demanding: PartAction = { ...put, condition: { kind: "exists" } };
  const older = part(put, 95, "t2");
  const checked = after(
    evaluateWrite(commit(part(demanding)), prepared(there, demanding), relaxed),
    9,
  );
  t.deepEqual(evaluateWrite(prepare(older), checked, relaxed), conflict);
  // A later unconditional put does not change that.
  const later = after(
    evaluateWrite(commit(part(put, 101)), prepared(checked, put, 101), relaxed),
    11,
  );
  t.deepEqual(evaluateWrite(prepare(older), later, relaxed), conflict);
  const deleted = createContext(96, { thomasWriteRule: true });
  const newer = after(evaluateWrite(commit(part(put)), prepared(there, put), relaxed), 9);
  t.deepEqual(evaluateWrite(prepare(older), newer, deleted), conflict);
});

test("transactions that prepare an item together can finish in any order, and the newest wins", (t) => {
  const relaxed = createContext(0, { concurrentPrepares: true });
  const [one, two] = [part(put, 100), part({ ...put, value: "newest" }, 101, "t2")];
  const both = prepared(prepared(there, put), two.action, 101, "t2", relaxed);
  t.deepEqual(listPreparedParts(both.extras), [one, two]);
  const forwards = [one, two].reduce(
    (item, each) => after(evaluateWrite(commit(each), item, relaxed), 9),
    both,
  );
  const backwards = [two, one].reduce(
    (item, each) => after(evaluateWrite(commit(each), item, relaxed), 9),
    both,
  );
  t.deepEqual([forwards.value, backwards.value], ["newest", "newest"]);
  t.deepEqual(
    [forwards, backwards].map(({ extras }) => listPreparedParts(extras)),
    [[], []],
  );
});

test("a delete among concurrent prepares removes the item unless a newer put commits", (t) => {
  const relaxed = createContext(0, { concurrentPrepares: true });
  const removal = part({ kind: "delete" }, 101, "t2");
  const both = prepared(prepared(there, put), removal.action, 101, "t2", relaxed);
  const removed = after(evaluateWrite(commit(removal), both, relaxed), 9);
  t.is(removed.value, undefined);
  t.like(evaluateWrite(commit(part(put)), removed, relaxed), {
    value: undefined,
    extras: undefined,
  });
  const newer = prepared(there, removal.action, 101, "t2", relaxed);
  const again = prepared(newer, put, 102, "t3", relaxed);
  const gone = after(evaluateWrite(commit(removal), again, relaxed), 9);
  t.is(after(evaluateWrite(commit(part(put, 102, "t3")), gone, relaxed), 10).value, "new");
});

test("an update is never prepared together with other transactions", (t) => {
  const relaxed = createContext(0, { concurrentPrepares: true });
  const sum = part({ kind: "update", add: 1, bytes: 10 }, 101, "t2");
  t.deepEqual(evaluateWrite(prepare(sum), prepared(there, put), relaxed), conflict);
});

test("an item read at a later timestamp rejects an older transaction", (t) => {
  const read = { ...createContext(0, { thomasWriteRule: true }), readTimestamp: stamp(110) };
  t.deepEqual(evaluateWrite(prepare(part(put, 105)), there, read), conflict);
  t.is(evaluateWrite(prepare(part(put, 111)), there, read).kind, "write");
});
