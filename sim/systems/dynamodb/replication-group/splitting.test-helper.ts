/** Test helper for splits: a small fleet whose partitions are split at scheduled times. */

import { acknowledgedWritesSurvive } from "../../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import type { RandomFaultKind } from "../../../../properties/generators/fault-parameters.ts";
import { replicationGroupsCoverAllKeys } from "../../../../properties/systems/dynamodb/finals/replication-groups-cover-all-keys.ts";
import { routesConverge } from "../../../../properties/systems/dynamodb/finals/routes-converge.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { holds, reached, type Scenario, scenario } from "../../../../scenarios/engine/scenario.ts";
import { type FleetOptions, fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../client/workload/arrivals.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { openLoop } from "../../../client/workload/workload.ts";
import type { FaultSpec } from "../../../faults/schedule.ts";
import type { Address, Role } from "../../../kernel/role.ts";
import type { System } from "../../../kernel/system.ts";
import { type Duration, ms, seconds } from "../../../kernel/time.ts";
import { place } from "../../../kernel/topology.ts";
import { region } from "../../../parts/replication/region.ts";
import type { DynamoMessage } from "../messages.ts";
import { replicaOn } from "../tables.ts";

export interface Told {
  readonly at: Duration;
  readonly partition: string;
  /** The split point in the hash space, as two hex digits. */
  readonly key: string;
}

interface DirectorSetup {
  readonly told: readonly Told[];
  readonly nodes: readonly Address[];
}

/**
 * Sends each split request to every member, because it does not know the leader. The followers
 * reject it.
 */
const director: Role<DirectorSetup, DynamoMessage, never, DirectorSetup> = {
  name: "director",
  start(_self, setup, { restarted }, _at, effects) {
    if (!restarted) {
      for (const [index, { at }] of setup.told.entries()) effects.setTimer(`${index}`, at, at);
    }
    return { ...setup };
  },
  handle({ told, nodes }, event, effects) {
    if (event.kind !== "timer") return;
    const { partition, key } = told[Number(event.timer)]!;
    for (const node of nodes) {
      effects.send(replicaOn(partition, node), { kind: "split-at", at: key });
    }
  },
};

export interface SplitTrial {
  readonly told: readonly Told[];
  readonly faults?: readonly FaultSpec[];
  readonly kinds?: readonly RandomFaultKind[];
  readonly intensity?: number;
  readonly options?: Partial<FleetOptions>;
  readonly perSecond?: number;
  readonly keys?: number;
  readonly duration?: Duration;
  /** The number of splits that all three members must apply. */
  readonly splits?: number;
  /** A coverage mark that the run must reach. */
  readonly reaches?: string;
}

const nodes = ["a", "b", "c"].map((zone) => `storage-${zone}-1` as Address);

/**
 * Creates one single-partition table on three storage nodes. The leader of `orders` is
 * `orders@storage-a-1`.
 */
function createSplitFleet(options: Partial<FleetOptions>, told: readonly Told[]): System {
  const system = fleet({
    tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1 }],
    ...options,
  });
  return {
    ...system,
    deploy: (plan) => {
      const deployment = system.deploy(plan);
      const address = "director" as Address;
      const setup = { told, nodes };
      return {
        ...deployment,
        placements: [
          ...deployment.placements,
          place({ address, machine: "metadata-a", role: director, setup }),
        ],
      };
    },
    with: () => createSplitFleet(options, told),
  };
}

function splitScenario(trial: SplitTrial): Scenario {
  const { told, faults = [], kinds, intensity = 3, options = {} } = trial;
  const { splits, reaches, perSecond = 300, keys = 40, duration = seconds(6) } = trial;
  return scenario({
    name: "splitting",
    question: "Does anything go wrong when a partition splits?",
    source: "ATC '22, §4.4",
    claims: ["W5"],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 3 })),
      ...region,
    },
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix: { get: 0.4, put: 0.45, conditionalPut: 0.05, update: 0.05, delete: 0.05 },
      reads: { strong: 0.8 },
      keys: uniformKeys({ keys }),
      table: "orders",
    }),
    faults,
    ...(kinds === undefined ? {} : { randomFaults: { intensity, kinds } }),
    duration,
    settle: seconds(8),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: createSplitFleet(options, told),
        expect: [
          holds(linearizable),
          holds(acknowledgedWritesSurvive),
          holds(replicationGroupsCoverAllKeys),
          holds(routesConverge),
          ...(splits === undefined ? [] : [reached("split-applied", 3 * splits)]),
          ...(reaches === undefined ? [] : [reached(reaches)]),
        ],
      },
    ],
  });
}

/** Runs the trial and returns the failed checks with their reasons. */
export function runSplit(trial: SplitTrial, seed: number, mode: "fast" | "check" = "fast") {
  const outcome = runScenario(splitScenario(trial), {
    seed,
    mode,
    record: false,
  });
  const result = outcome.recording.result.cases[0]!;
  const broken = result.properties
    // Unrelated invariants may have had nothing to check.
    .filter(
      ({ verdict, kind }) => verdict !== "holds" && (kind !== "invariant" || verdict === "broken"),
    )
    .map(({ name, reason }) => `${name}: ${reason}`);
  return { broken, result };
}

export const soon = (at: number, key: string, partition = "orders"): Told => ({
  at: ms(at),
  partition,
  key,
});
