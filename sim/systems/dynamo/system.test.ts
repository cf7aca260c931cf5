import test from "ava";
import { dynamoReplicasConverge } from "../../../properties/systems/dynamo/finals/dynamo-replicas-converge.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { holds, reached, scenario } from "../../../scenarios/engine/scenario.ts";
import { dynamo as underTest } from "../../../scenarios/systems/dynamo.ts";
import { poisson } from "../../client/workload/arrivals.ts";
import { uniformKeys } from "../../client/workload/keys.ts";
import { openLoop } from "../../client/workload/workload.ts";
import { constant } from "../../kernel/random/distribution.ts";
import { ms, seconds } from "../../kernel/time.ts";
import { dynamo } from "./system.ts";

test("a joining node gets its share of the keys, and their previous owners drop them", (t) => {
  const joining = scenario({
    name: "joining",
    question: "What does a machine that joins have to keep?",
    source: "tests",
    claims: [],
    topology: {
      zones: ["a", "b"].map((name) => ({ name, machines: 2, clients: 1 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
    },
    workload: openLoop({
      arrivals: poisson({ perSecond: 50 }),
      writes: 0.5,
      reads: "strong",
      keys: uniformKeys({ keys: 40 }),
    }),
    faults: [],
    duration: seconds(4),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: underTest({ joiningNodes: 1, joinAfter: seconds(2) }),
        // No node fails, so every handoff goes to the joining node.
        expect: [holds(dynamoReplicasConverge), reached("ring-joined"), reached("hand-off", 10)],
      },
    ],
  });
  const options = { seed: 1, mode: "check", record: false } as const;
  const { properties } = runScenario(joining, options).recording.result.cases[0]!;
  t.deepEqual(
    properties.filter(({ verdict }) => verdict !== "holds"),
    [],
  );
});

test("settings that conflict with each other or with the topology are rejected with a message", (t) => {
  t.throws(() => dynamo({ writeQuorumSize: 4 }), {
    instanceOf: RangeError,
    message:
      "expected readQuorumSize (R) and writeQuorumSize (W) to be at most replicationFactor (N = 3), got 2 and 4",
  });
  t.throws(() => dynamo().with({ partitioningStrategy: "random" }), {
    message: /the nearest is random-tokens$/,
  });
  const zones = [{ name: "a", machines: 3 }];
  t.throws(() => dynamo({ joiningNodes: 1 }).deploy({ zones, clients: 1 }), {
    message: "expected at least 3 storage machines on the ring, got 2",
  });
});
