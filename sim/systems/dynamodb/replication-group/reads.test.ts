import test from "ava";
import type { Put, RequestId } from "../../../client/operation.ts";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { stepDown } from "../../../parts/consensus/step-down.ts";
import type { PreparedPart, ReadPart, Timestamp, TransactionId } from "../messages/transactions.ts";
import { timestampAt } from "../transactions/timestamps.ts";
import { inGroup } from "./group.ts";
import { leading, responses } from "./leading.test-helper.ts";
import { closeBefore } from "./transactions/read-timestamps.ts";

const item = { table: "orders", key: "k" };
const put = (request: number, value: string): Put => ({
  kind: "put",
  request: request as RequestId,
  ...item,
  value,
  bytes: 10,
  condition: undefined,
});
const readPart: ReadPart = { kind: "read-part", request: 9 as RequestId, ...item };
const part: PreparedPart = {
  id: "t1" as TransactionId,
  stamp: 100_000 as Timestamp,
  action: { kind: "put", value: "new", bytes: 10 },
};

const conflict = { kind: "rejected", reason: "transaction-conflict" };

test("a read transaction does not pass a single write that is on its way to the disks", (t) => {
  const group = leading();
  group.answer(put(1, "old"));
  group.ask(put(2, "new"));
  group.ask(readPart);
  t.like(responses(group.fetched())[0], conflict);
  group.settle();
  t.like(group.answer(readPart), { kind: "done", value: "new" });
});

test("a single strong read passes it, and gives the item as it was", (t) => {
  const group = leading();
  group.answer(put(1, "old"));
  group.ask(put(2, "new"));
  group.ask({ kind: "get", request: 3 as RequestId, ...item, consistency: "strong" });
  t.like(responses(group.fetched())[0], { kind: "done", value: "old" });
});

test("a read transaction passes a prepare until that is on disk, and then does not", (t) => {
  const group = leading();
  group.answer(put(1, "old"));
  group.ask({ kind: "prepare-part", request: 2 as RequestId, ...item, part });
  group.ask(readPart);
  t.like(responses(group.fetched())[0], { kind: "done", value: "old" });
  group.settle();
  t.like(group.answer(readPart), conflict);
});

test("where transactions may pass one another a reader takes a place among them", (t) => {
  const group = leading({ olderTransactionsPass: true });
  group.answer(put(1, "old"));
  group.answer({ ...readPart, stamp: 100_001 as Timestamp });
  const prepare = { kind: "prepare-part", request: 2 as RequestId, ...item, part } as const;
  t.like(group.answer(prepare), conflict);
  const later = { ...part, stamp: 100_002 as Timestamp };
  t.like(group.answer({ ...prepare, part: later }), { kind: "done" });
  group.answer({ kind: "commit-part", request: 3 as RequestId, ...item, part: later });
  t.like(group.answer({ ...readPart, stamp: 100_001 as Timestamp }), conflict);
});

const oneRound = { readsInOneRound: true };
const readAt = (stamp: number): ReadPart => ({ ...readPart, stamp: stamp as Timestamp });
const prepareAt = (stamp: number) =>
  ({
    kind: "prepare-part",
    request: 2 as RequestId,
    ...item,
    part: { ...part, stamp: stamp as Timestamp },
  }) as const;

test("in one round a reader passes an item that waits for a later transaction, not for an earlier one", (t) => {
  const group = leading(oneRound);
  group.answer(put(1, "old"));
  group.answer(prepareAt(100_000));
  t.like(group.answer(readAt(99_999)), { kind: "done", value: "old" });
  t.like(group.answer(readAt(100_001)), conflict);
});

test("what it has read no earlier transaction writes any more, nor what has been written since does it read", (t) => {
  const group = leading(oneRound);
  group.answer(put(1, "old"));
  group.answer(readAt(100_000));
  t.like(group.answer(prepareAt(99_999)), conflict);
  t.like(group.answer(put(3, "new")), { kind: "done" });
  t.like(group.answer(readAt(100_000)), conflict);
  t.like(group.answer(readAt(100_100)), { kind: "done", value: "new" });
});

test("a leader that steps down while the page comes sends the reader on, elected again or not", (t) => {
  for (const role of ["follower", "waiting"] as const) {
    const group = leading(oneRound);
    group.ask(readAt(100_000));
    // On its way to the disk, with an earlier timestamp: the next leader may still commit it.
    group.ask(prepareAt(50_000));
    stepDown(inGroup(group.state, 0 as LocalTime, new EffectBuffer()));
    group.state.role = role;
    const sent = group.fetched().flatMap((one) => (one.kind === "send" ? [one.message.kind] : []));
    t.deepEqual(sent, ["not-leader"], role);
  }
});

test("a new leader takes everything for read that its predecessor may have let somebody read", (t) => {
  const group = leading(oneRound);
  const { clockBound } = group.state.setup.config;
  const latest = timestampAt(clockBound as number as LocalTime, 63);
  t.like(group.answer(readAt(latest + 1)), conflict);
  t.like(group.answer(readAt(latest)), { kind: "done" });
  // Its clock may be behind by as much as that reader's was ahead.
  const next = leading(oneRound);
  closeBefore(next.state, -clockBound as LocalTime);
  t.like(next.answer(prepareAt(latest)), conflict);
  t.like(next.answer(prepareAt(latest + 64)), { kind: "done" });
});
