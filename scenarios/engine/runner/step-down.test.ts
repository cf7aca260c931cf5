import test from "ava";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { relational } from "../../systems/relational.ts";
import type { Scenario } from "../scenario.ts";
import { listTargets, onSystem, onTable, runFirst } from "./fault-timeline.test-helper.ts";

const onPartition = (timeline: unknown[]) => onTable(timeline, { partitions: 1 });

/** Each bound is far below the time that the system needs to detect a crash. */
const systems: readonly (readonly [string, (timeline: unknown[]) => Scenario, Duration])[] = [
  ["a DynamoDB table", onPartition, ms(500)],
  ["a DynamoDB partition", (timeline) => onSystem(timeline, dynamodb()), ms(700)],
  ["MongoDB", (timeline) => onSystem(timeline, mongodb()), seconds(2)],
  [
    "PostgreSQL",
    (timeline) =>
      onSystem(timeline, relational({ synchronousStandbys: 1, lockService: "shared" }), 10),
    seconds(4),
  ],
];

const measureOutage = ({ measures }: ReturnType<typeof runFirst>) =>
  ms(measures.longestOutage!.value);

for (const [name, build, maxOutage] of systems) {
  test(`the leader of ${name} steps down without waiting for a timeout [check]`, (t) => {
    for (const seed of [1, 2, 3]) {
      const result = runFirst(build([{ at: "2s", "step-down": "leader" }]), seed);
      t.is(result.verdict, "holds");
      t.is(result.facts!.leadership!.failovers, 1);
      t.true(measureOutage(result) < maxOutage, `${measureOutage(result)} µs`);
    }
  });
}

test("a leader that has stepped down can lead again", (t) => {
  const timeline = ["1s", "2s", "3s", "4s"].map((at) => ({ at, stepdown: "leader" }));
  const targets = listTargets(onPartition(timeline));
  t.true(targets.every((machine, index) => machine !== targets[index + 1]));
  t.true(new Set(targets).size < targets.length);
});

test("a PostgreSQL primary takes the lock back if no standby can", (t) => {
  const system = relational({
    synchronousStandbys: 1,
    lockService: "shared",
    neverPromoted: ["b", "c"],
  });
  const result = runFirst(onSystem([{ at: "2s", switchover: "primary" }], system, 30));
  t.is(result.verdict, "holds");
  t.is(result.facts!.leadership!.failovers, 0);
  t.true(measureOutage(result) < seconds(20));
});

for (const [name, build, maxOutage] of systems.slice(0, 2)) {
  test(`the leader of ${name} hands over before a restart, but not before a crash`, (t) => {
    const measure = (action: string) =>
      measureOutage(runFirst(build([{ at: "1s", [action]: "leader", for: "3s" }])));
    t.true(measure("restart") < maxOutage, `${measure("restart")} µs`);
    t.true(measure("crash") > seconds(1));
  });
}

test("a leaderless system rejects a step-down", (t) => {
  t.throws(
    () =>
      listTargets(
        onSystem([{ at: "1s", "step-down": "leader" }], cassandra({ writeConsistency: "QUORUM" })),
      ),
    {
      message: /needs an elected leader, but cassandra has none/,
    },
  );
});
