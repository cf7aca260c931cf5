import test from "ava";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import type { DrawnWorkload } from "../../../../sim/client/workload/workload.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import riak from "../../../catalog/consistency/last-write-wins-in-riak.ts";
import myTable from "../../../catalog/general/my-table.ts";
import healthyDay from "../../../catalog/generated/healthy-day.generated.ts";
import hotPartition from "../../../catalog/generated/hot-partition.generated.ts";
import indexLag from "../../../catalog/generated/index-lag.generated.ts";
import leaderCrash from "../../../catalog/generated/leader-crash.generated.ts";
import leaderZoneOutage from "../../../catalog/generated/leader-zone-outage.generated.ts";
import transactionCost from "../../../catalog/generated/transaction-cost.generated.ts";
import updatingAFleet from "../../../catalog/operations/updating-a-fleet.ts";
import type { Scenario } from "../../scenario.ts";
import { prepare } from "../prepare/prepare.ts";
import { recordBothWays } from "./first-pass.test-helper.ts";
import { recordFirstPass } from "./first-pass.ts";
import { rerunWithObservers } from "./rerun.ts";

const lateOutage: Scenario = {
  ...leaderZoneOutage,
  faults: leaderZoneOutage.faults.map((fault) => ({
    ...fault,
    from: seconds(18),
    until: seconds(19.9),
  })),
};

const idleTable: Scenario = {
  ...myTable,
  workload: { ...(myTable.workload as DrawnWorkload), arrivals: poisson({ perSecond: 1 }) },
  duration: seconds(900),
};

test("the animation of a long idle run needs no second simulation", (t) => {
  const { first, second } = recordBothWays(idleTable, 1);
  t.is(first.simulations, 1);
  t.deepEqual(first.film!.steps, second.film!.steps);
  t.deepEqual(first.film!.copies, second.film!.copies);
});

const cases: readonly (readonly [string, Scenario, number, index?: number])[] = [
  ["a short run without faults", { ...healthyDay, duration: ms(300), settle: seconds(1) }, 7],
  ["a failover", leaderCrash, 7],
  ["a zone outage", leaderZoneOutage, 7],
  ["a failover long after the start", lateOutage, 7],
  ["throttling", hotPartition, 3],
  ["a table's usual load", myTable, 1],
  ["a write that reaches an index", indexLag, 7],
  ["a violation that only the history shows", riak, 7, 1],
];

for (const [title, scenario, seed, index] of cases) {
  test(`one simulation records the same pictures as a second one: ${title}`, (t) => {
    const { first, second } = recordBothWays(scenario, seed, index);
    t.is(first.simulations, 1);
    t.true(first.windows.every(({ messages }) => messages.length > 0));
    t.true(first.film!.copies.length > 0);
    t.deepEqual(first.windows, second.windows);
    t.deepEqual(first.film, second.film);
  });
}

test("a lost message is not confused with later ones that its connection also drops", (t) => {
  const { steps } = recordBothWays(leaderZoneOutage, 7).first.film!;
  const lost = steps.flatMap(({ messages, until }) =>
    messages.filter(({ fate }) => fate === "dropped").map(({ sentAt }) => sentAt <= until),
  );
  t.true(lost.length > 0 && lost.every(Boolean));
});

for (const [title, scenario, index] of [
  ["an item that a transaction may have changed", transactionCost, 0],
  ["a violation long after the first fault", updatingAFleet, 1],
] as const) {
  test(`the run is repeated to show ${title}`, (t) => {
    const { first, second } = recordBothWays(scenario, 7, index);
    t.deepEqual(first, { simulations: 2, ...second });
  });
}

test("a late highlight or invariant failure keeps the events around it", (t) => {
  const { assembled } = prepare(leaderZoneOutage, { seed: 7, changes: {} })[0]!;
  const [highlightAt, failureAt] = [seconds(27), seconds(29)];
  const monitor = { broken: false };
  const { observers, log } = recordFirstPass(assembled, monitor);
  let markedAt = 0;
  const clock: Observer = {
    onStep({ actor }, { now }) {
      monitor.broken = now >= failureAt;
      if (now < highlightAt || markedAt > 0) return;
      markedAt = now;
      for (const { onMark } of observers) onMark?.(actor.address, "election-started", now);
    },
  };
  const withoutMarks = observers.map(({ onMark: _, ...observer }) => observer);
  const all = [...withoutMarks, clock].map((observer) => ({
    recorder: { observer },
    until: seconds(30),
  }));
  rerunWithObservers(assembled, 7, all);
  const around = (at: number) => ({ from: at - 1_000, until: at + 4_000 });
  t.true(log.covers(around(markedAt)));
  t.false(log.covers(around(seconds(28))));
  t.true(log.covers({ ...around(failureAt), from: failureAt - 12_000 }));
  t.true(log.listMessages({ from: failureAt - 12_000, until: failureAt }, failureAt).length > 0);
});
