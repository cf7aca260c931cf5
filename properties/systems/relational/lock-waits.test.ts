import test from "ava";
import { trackLockWaits } from "./lock-waits.ts";

type Move = Parameters<ReturnType<typeof trackLockWaits>["after"]>[0];

/** Builds a server step with the given wait start time for each transaction. */
const createStep = (
  address: string,
  at: number,
  waiting: Readonly<Record<number, number>>,
  ...marks: readonly string[]
) => {
  const transactions = new Map(
    Object.entries(waiting).map(([id, since]) => [
      Number(id),
      { id: Number(id), waiting: { since } },
    ]),
  );
  const effects = marks.map((name) => ({ kind: "mark", name }));
  const actor = { address, state: { database: { transactions } } };
  return { event: { kind: "timer", at }, effects, actor } as unknown as Move;
};

test("a wait lasts until its transaction gets the lock, regardless of other servers' steps", (t) => {
  const { after, found } = trackLockWaits();
  after(createStep("primary", 100, { 1: 100 }, "lock-waited-for"), 100);
  after(createStep("standby", 200, {}), 200);
  after(createStep("primary", 1_100, {}), 1_100);
  t.deepEqual([found.values.size, found.values.quantile(1)], [1, 1_000]);
});

test("a wait that a crash cuts off is not counted after the restart", (t) => {
  const { after, found } = trackLockWaits();
  after(createStep("primary", 100, { 1: 100 }, "lock-waited-for"), 100);
  after({ ...createStep("primary", 9_000, {}), event: undefined } as Move, 9_000);
  after(createStep("primary", 9_100, {}), 9_100);
  t.is(found.values.size, 0);
});

test("a wait that only the final healing ended has no upper bound", (t) => {
  const { after, found } = trackLockWaits({ from: 50, healedAt: 1_000 });
  after(createStep("primary", 100, { 1: 100 }, "lock-waited-for"), 100);
  after(createStep("primary", 1_100, {}), 1_100);
  t.like(found.measure("lockWait").lockWaitMax, { lower: 1, upper: null });
});
