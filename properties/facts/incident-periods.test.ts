import test from "ava";
import { draftPeriods } from "./incident-periods.ts";

const draft = (seconds: readonly number[], faultStarts: readonly number[] = []) =>
  draftPeriods(
    { kind: "stale-reads", scope: {}, cause: {} },
    seconds.map((at, request) => ({ request, from: at * 1e6, until: at * 1e6 + 1 })),
    faultStarts.map((at) => ({ from: at * 1e6, until: (at + 0.5) * 1e6 })),
  );

test("a long pause ends a period, but a low rate does not", (t) => {
  t.like(draft([1, 1.1, 1.2, 30, 30.1]), [{ count: 3 }, { count: 2 }]);
  t.like(draft([10, 20, 35, 40]), [{ count: 4 }]);
});

test("many faults share one period, which still counts the requests during them", (t) => {
  const seconds = Array.from({ length: 40 }, (_, index) => index);
  t.like(
    draft(
      seconds,
      seconds.filter((at) => at % 4 === 0),
    ),
    [{ count: 40, duringFaults: 10 }],
  );
});

test("only harm before the first fault shows that the fault is not its only cause", (t) => {
  t.deepEqual(draft([2, 3], [2])[0]!.cause, {});
  t.deepEqual(draft([1, 2], [2])[0]!.cause, { isAlsoOutsideFaults: true });
});
