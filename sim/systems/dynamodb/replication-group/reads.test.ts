import test from "ava";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { stepDown } from "../../../parts/consensus/step-down.ts";
import type { Put, RequestId } from "../../../parts/requests/operation.ts";
import type { PreparedPart, ReadPart, Timestamp, TransactionId } from "../messages/transactions.ts";
import { createTimestamp } from "../transactions/timestamps.ts";
import { createGroupContext } from "./group.ts";
import { createLeaderHarness, responses } from "./leader-harness.test-helper.ts";
import { initializeReadTimestampFloor } from "./transactions/read-timestamps.ts";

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

test("a read transaction conflicts with an uncommitted single write", (t) => {
  const group = createLeaderHarness();
  group.answer(put(1, "old"));
  group.ask(put(2, "new"));
  group.ask(readPart);
  t.like(responses(group.fetched())[0], conflict);
  group.settle();
  t.like(group.answer(readPart), { kind: "done", value: "new" });
});

test("a strongly consistent read ignores an uncommitted write and returns the old item", (t) => {
  const group = createLeaderHarness();
  group.answer(put(1, "old"));
  group.ask(put(2, "new"));
  group.ask({ kind: "get", request: 3 as RequestId, ...item, consistency: "strong" });
  t.like(responses(group.fetched())[0], { kind: "done", value: "old" });
});

test("a read transaction conflicts with a prepare only after the prepare is durable", (t) => {
  const group = createLeaderHarness();
  group.answer(put(1, "old"));
  group.ask({ kind: "prepare-part", request: 2 as RequestId, ...item, part });
  group.ask(readPart);
  t.like(responses(group.fetched())[0], { kind: "done", value: "old" });
  group.settle();
  t.like(group.answer(readPart), conflict);
});

test("a read transaction gets a timestamp when transactions may be accepted out of order", (t) => {
  const group = createLeaderHarness({ thomasWriteRule: true });
  group.answer(put(1, "old"));
  group.answer({ ...readPart, stamp: 100_001 as Timestamp });
  const prepare = { kind: "prepare-part", request: 2 as RequestId, ...item, part } as const;
  t.like(group.answer(prepare), conflict);
  const later = { ...part, stamp: 100_002 as Timestamp };
  t.like(group.answer({ ...prepare, part: later }), { kind: "done" });
  group.answer({ kind: "commit-part", request: 3 as RequestId, ...item, part: later });
  t.like(group.answer({ ...readPart, stamp: 100_001 as Timestamp }), conflict);
});

const oneRound = { oneRoundReadTransactions: true };
const readAt = (stamp: number): ReadPart => ({ ...readPart, stamp: stamp as Timestamp });
const prepareAt = (stamp: number) =>
  ({
    kind: "prepare-part",
    request: 2 as RequestId,
    ...item,
    part: { ...part, stamp: stamp as Timestamp },
  }) as const;

test("a one-round read conflicts with an earlier prepared transaction but not with a later one", (t) => {
  const group = createLeaderHarness(oneRound);
  group.answer(put(1, "old"));
  group.answer(prepareAt(100_000));
  t.like(group.answer(readAt(99_999)), { kind: "done", value: "old" });
  t.like(group.answer(readAt(100_001)), conflict);
});

test("a timestamped read blocks earlier writes and cannot read later ones", (t) => {
  const group = createLeaderHarness(oneRound);
  group.answer(put(1, "old"));
  group.answer(readAt(100_000));
  t.like(group.answer(prepareAt(99_999)), conflict);
  t.like(group.answer(put(3, "new")), { kind: "done" });
  t.like(group.answer(readAt(100_000)), conflict);
  t.like(group.answer(readAt(100_100)), { kind: "done", value: "new" });
});

test("a leader that steps down during the page fetch redirects the read, even if it is elected again", (t) => {
  for (const role of ["follower", "waiting"] as const) {
    const group = createLeaderHarness(oneRound);
    group.ask(readAt(100_000));
    // This prepare is uncommitted and has an earlier timestamp. The next leader may still commit
    // it.
    group.ask(prepareAt(50_000));
    stepDown(createGroupContext(group.state, 0 as LocalTime, new EffectBuffer()));
    group.state.role = role;
    const sent = group.fetched().flatMap((one) => (one.kind === "send" ? [one.message.kind] : []));
    t.deepEqual(sent, ["not-leader"], role);
  }
});

test("a new leader assumes that every read the previous leader could have allowed took place", (t) => {
  const group = createLeaderHarness(oneRound);
  const { leaseSafetyMargin } = group.state.setup.config;
  const latest = createTimestamp(leaseSafetyMargin as number as LocalTime, 63);
  t.like(group.answer(readAt(latest + 1)), conflict);
  t.like(group.answer(readAt(latest)), { kind: "done" });
  // The new leader's clock may be as far behind as the reader's was ahead.
  const next = createLeaderHarness(oneRound);
  initializeReadTimestampFloor(next.state, -leaseSafetyMargin as LocalTime);
  t.like(next.answer(prepareAt(latest)), conflict);
  t.like(next.answer(prepareAt(latest + 64)), { kind: "done" });
});
