/** Builds small scenarios from fault timelines. */

import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { readSchedule } from "../../../sim/faults/read-schedule.ts";
import { listFaultTargets } from "../../../sim/faults/unknown-targets.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { createTableWorkload, defaultTable } from "../../inputs/workload/table-workload.ts";
import { deployTable } from "../../systems/dynamodb/table-deployment.ts";
import type { DeployedTable } from "../described-table.ts";
import { runScenario } from "../run.ts";
import { type Case, type Scenario, scenario } from "../scenario.ts";
import { assignClients } from "../table-topology.ts";
import { describeFaultBands } from "./evaluate/fault-bands.ts";
import { prepare } from "./prepare/prepare.ts";

export function onTable(
  timeline: unknown[],
  overrides: Partial<DeployedTable> = {},
  load: Partial<DrawnWorkload> = {},
): Scenario {
  const table = { ...defaultTable, ...overrides };
  const { system, table: _, ...deployment } = deployTable(table);
  const workload = {
    ...createTableWorkload(table),
    arrivals: poisson({ perSecond: 60 }),
    keys: uniformKeys({ keys: 20 }),
    ...load,
  };
  return scenario({
    name: "fault-timeline",
    question: "Which machines do the faults hit?",
    ...deployment,
    ...assignClients(table, deployment.topology, workload),
    faults: readSchedule(timeline),
    duration: seconds(5),
    cases: [{ system, table, expect: [] }],
  });
}

export const onSystem = (timeline: unknown[], system: Case["system"], length = 5): Scenario => ({
  ...leaderCrash,
  workload: { ...(leaderCrash.workload as DrawnWorkload), arrivals: poisson({ perSecond: 20 }) },
  duration: seconds(length),
  faults: readSchedule(timeline),
  cases: [{ system, expect: [] }],
});

export const assembleFirst = (source: Scenario) =>
  prepare(source, { seed: 1, changes: {} })[0]!.assembled;

export const listTargets = (source: Scenario) =>
  assembleFirst(source).schedule.map((spec) => listFaultTargets(spec).join(" "));

export const listSummaries = (source: Scenario) =>
  describeFaultBands(assembleFirst(source)).map(({ summary }) => summary);

export const runFirst = (source: Scenario, seed = 1) =>
  runScenario(source, { seed, mode: "fast", record: false }).recording.result.cases[0]!;
