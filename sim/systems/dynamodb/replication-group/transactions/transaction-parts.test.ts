import test from "ava";
import type { RequestId } from "../../../../client/operation.ts";
import type { Lsn } from "../../../../parts/replicated-log.ts";
import { configure } from "../../config.ts";
import type {
  PartAction,
  PreparedPart,
  Timestamp,
  TransactionId,
  WritePart,
} from "../../messages/transactions.ts";
import type { Found, Outcome } from "../outcome.ts";
import { outcomeOf } from "../outcomes.ts";
import type { Stamping } from "./stamping.ts";
import { waitingParts } from "./waiting-parts.ts";

/** So many microseconds, and of no coordinator. */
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

const stamping = (deleteStamp = 0, changes: Parameters<typeof configure>[0] = {}): Stamping => ({
  deleteStamp: stamp(deleteStamp),
  config: configure(changes),
});

const missing: Found = { value: undefined, bytes: 0, lsn: 0 as Lsn };
const there: Found = { value: "old", bytes: 5, lsn: 7 as Lsn, extras: { stamp: stamp(90) } };

/** The item as an outcome leaves it, at position `lsn`. */
function after(outcome: Outcome, lsn: number): Found {
  if (outcome.kind !== "write") throw new RangeError(`expected a write, got ${outcome.kind}`);
  const { value, bytes, extras } = outcome;
  return { value, bytes, lsn: lsn as Lsn, ...(extras === undefined ? {} : { extras }) };
}

/** The item once it waits for a transaction, too. */
const prepared = (
  item: Found,
  action: PartAction,
  at = 100,
  name = "t1",
  by: Stamping = stamping(),
): Found => after(outcomeOf(prepare(part(action, at, name)), item, by), 8);

const conflict = { kind: "refused", reason: "transaction-conflict" } as const;

test("a prepared item keeps its value and the position of the write that made it", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  t.is(prepared.value, "old");
  t.is(prepared.extras?.made, 7 as Lsn);
  t.deepEqual(prepared.extras?.transaction, part(put));
});

test("an item is prepared for one transaction only, and for that one again", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  t.deepEqual(outcomeOf(prepare(part(put, 101, "t2")), prepared, stamping()), conflict);
  t.deepEqual(outcomeOf(prepare(part(put)), prepared, stamping()), { kind: "nothing" });
});

test("a transaction that is not later than the item's last write is refused", (t) => {
  t.deepEqual(outcomeOf(prepare(part(put, 90)), there, stamping()), conflict);
  t.is(outcomeOf(prepare(part(put, 91)), there, stamping()).kind, "write");
});

test("where there is no item the partition's last delete stands in for its last write", (t) => {
  t.deepEqual(outcomeOf(prepare(part(put, 100)), missing, stamping(100)), conflict);
  const placeholder = after(outcomeOf(prepare(part(put, 101)), missing, stamping(100)), 8);
  t.is(placeholder.value, undefined);
  t.is(placeholder.extras?.transaction?.id, id("t1"));
});

test("a condition that does not hold is found when the item is prepared", (t) => {
  const demanding = part({ ...put, condition: { kind: "absent" } });
  const refused = { kind: "refused", reason: "condition-failed" };
  t.deepEqual(outcomeOf(prepare(demanding), there, stamping()), refused);
  t.is(outcomeOf(prepare(demanding), missing, stamping()).kind, "write");
});

test("an item that would be too large is refused when it is prepared", (t) => {
  const counted: Found = { ...there, value: 1 };
  for (const [action, item] of [
    [put, there],
    [{ kind: "update", add: 1, bytes: 10 }, counted],
  ] as const) {
    const judge = (bytes: number) =>
      outcomeOf(prepare(part({ ...action, bytes })), item, stamping()) as unknown;
    t.like(judge(409_600), { kind: "write" });
    t.deepEqual(judge(409_601), { kind: "refused", reason: "unsupported" });
  }
});

test("a commit writes what was prepared, with the transaction's stamp, and ends the waiting", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  const written = after(outcomeOf(commit(part(put)), prepared, stamping()), 9);
  t.deepEqual(written, { value: "new", bytes: 10, lsn: 9 as Lsn, extras: { stamp: stamp(100) } });
});

test("a commit that comes again changes nothing, and tells which version it had made", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  const written = after(outcomeOf(commit(part(put)), prepared, stamping()), 9);
  t.deepEqual(outcomeOf(commit(part(put)), written, stamping()), { kind: "nothing", version: 9 });
  t.deepEqual(outcomeOf(commit(part(put)), there, stamping()), { kind: "nothing", version: 0 });
});

test("an item that was only checked gets the stamp, and is otherwise as it was", (t) => {
  const check = part({ kind: "condition-check", condition: { kind: "exists" } });
  const prepared = after(outcomeOf(prepare(check), there, stamping()), 8);
  const checked = after(outcomeOf(commit(check), prepared, stamping()), 9);
  t.is(checked.value, "old");
  t.deepEqual(checked.extras, { stamp: stamp(100), made: 7 as Lsn });
});

test("a delete leaves no item, but its stamp in the partition", (t) => {
  const removal = part({ kind: "delete" });
  const prepared = after(outcomeOf(prepare(removal), there, stamping()), 8);
  t.like(outcomeOf(commit(removal), prepared, stamping()), {
    value: undefined,
    extras: undefined,
    deleteStamp: stamp(100),
  });
});

test("cancelling gives the item back as it was", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  const released = after(outcomeOf(cancel("t1"), prepared, stamping()), 9);
  t.is(released.value, "old");
  t.deepEqual(released.extras, { stamp: stamp(90), made: 7 as Lsn });
});

test("cancelling removes what was put in place of an item that does not exist", (t) => {
  const placeholder = after(outcomeOf(prepare(part(put)), missing, stamping()), 8);
  const released = outcomeOf(cancel("t1"), placeholder, stamping());
  t.deepEqual(released, { kind: "write", value: undefined, bytes: 0, extras: undefined });
});

test("who cancels another transaction's waiting changes nothing", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  t.deepEqual(outcomeOf(cancel("t2"), prepared, stamping()), { kind: "nothing" });
});

const single = { kind: "put", ...place, value: "single", bytes: 6, condition: undefined } as const;

test("a single write of an item that waits for a transaction is refused", (t) => {
  const prepared = after(outcomeOf(prepare(part(put)), there, stamping()), 8);
  t.deepEqual(outcomeOf(single, prepared, stamping()), conflict);
});

test("a single write is stamped just later than what it writes over, and as no transaction", (t) => {
  const byTransaction: Found = { ...there, extras: { stamp: (stamp(90) + 3) as Timestamp } };
  t.is(after(outcomeOf(single, there, stamping()), 8).extras?.stamp, stamp(91));
  t.is(after(outcomeOf(single, byTransaction, stamping()), 8).extras?.stamp, stamp(91));
});

test("a transaction that was under way before a single write still follows it", (t) => {
  const written = after(outcomeOf(single, there, stamping()), 8);
  t.is(outcomeOf(prepare(part(put, 92)), written, stamping()).kind, "write");
});

test("without transactions nothing is stamped", (t) => {
  t.is(after(outcomeOf(single, missing, undefined), 8).extras, undefined);
});

test("passing before, a single write is stamped earlier, and the transaction's follows", (t) => {
  const relaxed = stamping(0, { singleWritesPassBefore: true });
  const prepared = after(outcomeOf(prepare(part(put)), there, relaxed), 8);
  const passed = after(outcomeOf(single, prepared, relaxed), 9);
  t.is(passed.value, "single");
  t.is(passed.extras?.stamp, stamp(91));
  t.is(after(outcomeOf(commit(part(put)), passed, relaxed), 10).value, "new");
});

test("nothing passes before a transaction that has checked the item", (t) => {
  const relaxed = stamping(0, { singleWritesPassBefore: true });
  const demanding = part({ ...put, condition: { kind: "exists" } });
  const prepared = after(outcomeOf(prepare(demanding), there, relaxed), 8);
  t.deepEqual(outcomeOf(single, prepared, relaxed), conflict);
});

test("passing behind, a put stands, and the transaction's own write is left out", (t) => {
  const relaxed = stamping(0, { singleWritesPassBehind: true });
  const prepared = after(outcomeOf(prepare(part(put)), there, relaxed), 8);
  const passed = after(outcomeOf(single, prepared, relaxed), 9);
  const ended = outcomeOf(commit(part(put)), passed, relaxed);
  t.like(ended, { kind: "write", value: "single", version: 0 });
  t.deepEqual(after(ended, 10).extras, { stamp: stamp(101), made: 9 as Lsn });
});

test("passing behind, a delete stands, and the transaction does not bring the item back", (t) => {
  const relaxed = stamping(0, { singleWritesPassBehind: true });
  const prepared = after(outcomeOf(prepare(part(put)), there, relaxed), 8);
  const removal = { kind: "delete", ...place, condition: undefined } as const;
  const removed = after(outcomeOf(removal, prepared, relaxed), 9);
  t.like(outcomeOf(commit(part(put)), removed, relaxed), { value: undefined, version: 0 });
});

test("an older put is accepted and left out, if nobody has looked at the item since", (t) => {
  const relaxed = stamping(0, { olderTransactionsPass: true });
  const newer = after(outcomeOf(commit(part(put, 100)), prepared(there, put, 100), relaxed), 9);
  const older = part({ ...put, value: "older" }, 95, "t2");
  t.deepEqual(outcomeOf(prepare(older), newer, stamping()), conflict);
  const waiting = after(outcomeOf(prepare(older), newer, relaxed), 10);
  t.like(outcomeOf(commit(older), waiting, relaxed), { value: "new", version: 0 });
});

test("passing behind one that was let in late, a put comes behind the last write as well", (t) => {
  const relaxed = stamping(0, { olderTransactionsPass: true, singleWritesPassBehind: true });
  const waiting = prepared(there, put, 80, "t1", relaxed);
  t.is(after(outcomeOf(single, waiting, relaxed), 9).extras?.stamp, stamp(91));
});

test("a single write comes behind whoever has read what it writes over", (t) => {
  const read = { ...stamping(0, { readsInOneRound: true }), readStamp: stamp(110) };
  t.is(after(outcomeOf(single, there, read), 8).extras?.stamp, stamp(111));
});

test("an older put is refused once an update, a condition or a delete has come behind it", (t) => {
  const relaxed = stamping(0, { olderTransactionsPass: true });
  const demanding: PartAction = { ...put, condition: { kind: "exists" } };
  const older = part(put, 95, "t2");
  const checked = after(outcomeOf(commit(part(demanding)), prepared(there, demanding), relaxed), 9);
  t.deepEqual(outcomeOf(prepare(older), checked, relaxed), conflict);
  // It does not help that a plain put has come since.
  const later = after(outcomeOf(commit(part(put, 101)), prepared(checked, put, 101), relaxed), 11);
  t.deepEqual(outcomeOf(prepare(older), later, relaxed), conflict);
  const deleted = stamping(96, { olderTransactionsPass: true });
  const newer = after(outcomeOf(commit(part(put)), prepared(there, put), relaxed), 9);
  t.deepEqual(outcomeOf(prepare(older), newer, deleted), conflict);
});

test("transactions that wait together end in any order, and the newest has the last word", (t) => {
  const relaxed = stamping(0, { transactionsWaitTogether: true });
  const [one, two] = [part(put, 100), part({ ...put, value: "newest" }, 101, "t2")];
  const both = prepared(prepared(there, put), two.action, 101, "t2", relaxed);
  t.deepEqual(waitingParts(both.extras), [one, two]);
  const forwards = [one, two].reduce(
    (item, each) => after(outcomeOf(commit(each), item, relaxed), 9),
    both,
  );
  const backwards = [two, one].reduce(
    (item, each) => after(outcomeOf(commit(each), item, relaxed), 9),
    both,
  );
  t.deepEqual([forwards.value, backwards.value], ["newest", "newest"]);
  t.deepEqual(
    [forwards, backwards].map(({ extras }) => waitingParts(extras)),
    [[], []],
  );
});

test("a delete among them leaves no item, unless a newer put comes", (t) => {
  const relaxed = stamping(0, { transactionsWaitTogether: true });
  const removal = part({ kind: "delete" }, 101, "t2");
  const both = prepared(prepared(there, put), removal.action, 101, "t2", relaxed);
  const removed = after(outcomeOf(commit(removal), both, relaxed), 9);
  t.is(removed.value, undefined);
  t.like(outcomeOf(commit(part(put)), removed, relaxed), { value: undefined, extras: undefined });
  const newer = prepared(there, removal.action, 101, "t2", relaxed);
  const again = prepared(newer, put, 102, "t3", relaxed);
  const gone = after(outcomeOf(commit(removal), again, relaxed), 9);
  t.is(after(outcomeOf(commit(part(put, 102, "t3")), gone, relaxed), 10).value, "new");
});

test("an update never waits together with others", (t) => {
  const relaxed = stamping(0, { transactionsWaitTogether: true });
  const sum = part({ kind: "update", add: 1, bytes: 10 }, 101, "t2");
  t.deepEqual(outcomeOf(prepare(sum), prepared(there, put), relaxed), conflict);
});

test("what a later reader has seen is closed to an older transaction", (t) => {
  const read = { ...stamping(0, { olderTransactionsPass: true }), readStamp: stamp(110) };
  t.deepEqual(outcomeOf(prepare(part(put, 105)), there, read), conflict);
  t.is(outcomeOf(prepare(part(put, 111)), there, read).kind, "write");
});
