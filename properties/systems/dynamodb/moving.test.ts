import test from "ava";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { holds, reached, type Scenario, scenario } from "../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { acknowledgedWritesSurvive } from "../../checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../checks/histories/linearizable.ts";
import { replicasConverge } from "./finals/replicas-converge.ts";
import { replicationGroupsCoverAllKeys } from "./finals/replication-groups-cover-all-keys.ts";
import { routesConverge } from "./finals/routes-converge.ts";

/** All requested data is on the first node of each zone. The second node has only an idle table. */
const packed = (faults: readonly FaultSpec[]): Scenario =>
  scenario({
    name: "a-node-is-too-busy",
    question: "Is a node that is too busy relieved of a replica?",
    source: "ATC '22, §4.3",
    claims: [],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 2 })),
      ...region,
    },
    workload: openLoop({
      // Eventual reads go to all replicas, so each node serves a third of the reads of each of its
      // partitions.
      arrivals: poisson({ perSecond: 300 }),
      writes: 0.2,
      reads: { strong: 0.1 },
      keys: uniformKeys({ keys: 300 }),
      table: "orders",
    }),
    faults,
    duration: seconds(16),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: fleet({
          tables: [
            { name: "orders", capacity: { mode: "on-demand" }, partitions: 3, bytes: 30_000_000 },
            { name: "archive", capacity: { mode: "on-demand" }, partitions: 3 },
          ],
          splitCheckInterval: seconds(1),
          rebalanceDelay: seconds(2),
          nodeReadCapacity: 50,
          nodeWriteCapacity: 200,
        }),
        expect: [
          holds(linearizable),
          holds(acknowledgedWritesSurvive),
          holds(replicationGroupsCoverAllKeys),
          holds(replicasConverge),
          holds(routesConverge),
          reached("move-decided"),
          reached("storage-replica-added"),
          reached("replica-removed"),
          reached("move-done"),
        ],
      },
    ],
  });

function wrongWith(faults: readonly FaultSpec[], seed: number): string[] {
  const options = { seed, mode: "fast", record: false } as const;
  const { properties } = runScenario(packed(faults), options).recording.result.cases[0]!;
  return properties
    .filter(({ verdict }) => verdict !== "holds")
    .map(({ name, reason }) => `${name}: ${reason}`);
}

test("a replica on an overloaded node is rebuilt elsewhere and then removed [slow]", (t) => {
  t.deepEqual(wrongWith([], 1), []);
});

test("a control plane that crashes during a move restarts the move [slow]", (t) => {
  const lost = crash({ machine: "control", from: seconds(4), until: seconds(5) });
  t.deepEqual(wrongWith([lost], 2), []);
});
