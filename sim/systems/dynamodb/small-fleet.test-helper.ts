/**
 * A test helper that runs a short workload on a small fleet and checks the result. Transactions are
 * enabled by default.
 */

import type { Property } from "../../../properties/contracts/property.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { holds, reached, scenario } from "../../../scenarios/engine/scenario.ts";
import { type FleetOptions, fleet } from "../../../scenarios/systems/dynamodb.ts";
import type { ClientSettings } from "../../client/settings.ts";
import { poisson } from "../../client/workload/arrivals.ts";
import { uniformKeys } from "../../client/workload/keys.ts";
import { type Load, openLoop } from "../../client/workload/workload.ts";
import type { FaultSpec } from "../../faults/schedule.ts";
import { type Duration, seconds } from "../../kernel/time.ts";
import { region } from "../../parts/replication/region.ts";
import type { TableSpec } from "./tables.ts";

export interface Trial {
  readonly table?: Partial<TableSpec>;
  readonly system?: Partial<FleetOptions>;
  readonly load?: Partial<Load>;
  readonly client?: Partial<ClientSettings>;
  readonly perSecond?: number;
  /** Checks to run in addition to the invariants that apply to every run. */
  readonly judged?: readonly Property[];
  /** The coverage marks that the run must reach for the test to be meaningful. */
  readonly reaches?: readonly string[];
  readonly faults?: readonly FaultSpec[];
  readonly seed?: number;
  readonly machinesPerZone?: number;
  readonly duration?: Duration;
}

/**
 * Runs the trial. Returns the violations, the missed coverage marks and the verdict of each check.
 */
export function runTrial(trial: Trial) {
  const { table, system, load, perSecond = 100, judged = [], reaches = [], faults = [] } = trial;
  const { client = {}, machinesPerZone: machines = 1, duration = seconds(2) } = trial;
  const orders = {
    name: "orders",
    capacity: { mode: "on-demand" },
    partitions: 2,
    ...table,
  } as const;
  const { result } = runScenario(
    scenario({
      name: "trial",
      question: "Does it hold?",
      source: "ATC '23",
      claims: ["T1"],
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines, clients: 1 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond }),
        keys: uniformKeys({ keys: 4 }),
        table: "orders",
        retries: false,
        reads: "strong",
        ...(load as Partial<Load>),
      }),
      client,
      faults,
      duration,
      settle: seconds(3),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({ tables: [orders], transactions: true, ...system }),
          expect: [...judged.map(holds), ...reaches.map((mark) => reached(mark))],
        },
      ],
    }),
    { seed: trial.seed ?? 1, mode: "fast", record: false },
  ).recording;
  const { properties, measures } = result.cases[0]!;
  const broken = properties
    // Unrelated invariants may have had nothing to check.
    .filter(
      ({ verdict, kind }) => verdict !== "holds" && (kind !== "invariant" || verdict === "broken"),
    )
    .map(({ name, reason }) => `${name}: ${reason}`);
  const verdicts = new Map(properties.map(({ name, verdict }) => [name, verdict]));
  return { broken, verdicts, measures };
}

/** `broken` for blind writes that have a serial order. No workload read confirms that order. */
export const serializableButUnread = [
  "transactions-serializable: the workload completed no single-item read or conditional write; add such requests",
];
