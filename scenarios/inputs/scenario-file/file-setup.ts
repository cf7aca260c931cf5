/** Reads what all systems of a scenario file share. Nothing is simulated yet. */

import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/duration-text.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import type { WorkloadOverrides } from "../../engine/overrides/workload-overrides.ts";
import { fitPlacementToFaults } from "../../engine/placement.ts";
import { describeImplicitTable } from "../tables/implicit-table.ts";
import { parseWorkloadFlags } from "../workload/workload-flag-parser.ts";
import { workloadOptions } from "../workload/workload-options.ts";
import type { Entry } from "./entry.ts";
import {
  computeDefaultDuration,
  type FileFault,
  readFaultTimeline,
  rejectLateFaults,
} from "./faults.ts";
import { limits } from "./limits.ts";
import { readRegions, withClientCount } from "./regions.ts";
import { scenarioFileSchema } from "./schema.ts";
import { readTable, readTableFields, type TableReader } from "./table.ts";
import {
  applyTableActions,
  isTableAction,
  readTableActions,
  type TableAction,
} from "./table-actions.ts";
import type { FileTopology } from "./topology.ts";
import { type FileWorkload, readWorkload } from "./workload.ts";

export interface FileSetup {
  readonly fields: Partial<Record<keyof typeof scenarioFileSchema.properties, Entry>>;
  readonly table: DeployedTable;
  readonly layout: FileTopology;
  readonly load: FileWorkload;
  readonly faults: readonly FileFault[];
  readonly actions: readonly TableAction[];
}

export function readFileSetup(file: Entry, readTableFile?: TableReader): FileSetup {
  const fields = file.fields(scenarioFileSchema);
  const faults = readFaultTimeline(fields.faults?.without(isTableAction));
  const actions = readTableActions(
    fields.faults?.items("a list", limits.faults).filter(isTableAction) ?? [],
  );
  const own = fields.table ? readTable(fields.table, readTableFile) : describeImplicitTable([]);
  const regional = readRegions(own, readTableFields(fields.table), fields.topology);
  const table = applyTableActions(regional.table, actions);
  const defaultDuration = chooseDefaultDuration(table, faults, actions);
  const load = readWorkload(fields.faults ?? file, fields, defaultDuration, table);
  rejectLateFaults(faults, load.duration);
  rejectLateUpdates(table, actions, load.duration, fields.table ?? file);
  const { clients }: WorkloadOverrides = parseWorkloadFlags(load.options).load;
  if (clients !== undefined) validateClientCount(load.fields.clients!, clients, regional.layout);
  const { sortKey, transactions } = describeImplicitTable([load.workload]);
  if (!table.isImplicit && table.sortKey === undefined)
    load.fields.sortKeys?.fail("the table has no sort key: add sortKey to table", "key");
  const layout = withDefaultPlacement(regional.layout, faults);
  return {
    fields,
    table: {
      ...(sortKey && { sortKey }),
      ...table,
      ...(transactions && { transactions }),
      notes: [...(table.notes ?? []), ...describeDefaults(table, load)],
    },
    layout: clients === undefined ? layout : withClientCount(layout, clients),
    load,
    faults,
    actions,
  };
}

function withDefaultPlacement(layout: FileTopology, faults: readonly FileFault[]): FileTopology {
  if (layout.topology.placement !== undefined) return layout;
  const placement = layout.leader === undefined ? "random" : "random-keys";
  const specs = faults.map(({ spec }) => spec);
  return { ...layout, topology: fitPlacementToFaults({ ...layout.topology, placement }, specs) };
}

/** Notes the assumed workload options. A file with a table uses the defaults of `my-table`. */
function describeDefaults(
  table: DeployedTable,
  { options, workload }: FileWorkload,
): readonly string[] {
  if (table.isImplicit) return [];
  const { regions, everywhere } = table;
  const isUsed = {
    rate: true,
    writes: options.requests === undefined,
    keys: true,
    reads: workload.mix.get > 0,
  };
  const assumed = (Object.keys(isUsed) as (keyof typeof isUsed)[])
    .filter((name) => isUsed[name] && options[name] === undefined)
    .map((name) => `${name} ${workloadOptions[name].default.replaceAll("`", "")}`);
  return [
    ...(assumed.length > 0 ? [`Assumed in the workload: ${assumed.join(", ")}.`] : []),
    ...(regions && !everywhere ? [`Clients are only in ${regions[0]} (allRegions).`] : []),
  ];
}

/** A table without a timeline runs for as long as in `my-table`. */
function chooseDefaultDuration(
  { isImplicit, updates = [] }: DeployedTable,
  faults: readonly FileFault[],
  actions: readonly TableAction[],
): Duration {
  // Leave time for each change to take effect. A capacity change takes two minutes by default.
  const ends = [
    ...updates.map(({ at }) => at + seconds(180)),
    ...actions.map(({ at }) => at + seconds(60)),
  ];
  if (faults.length === 0 && ends.length === 0 && !isImplicit) return seconds(10);
  return Math.max(computeDefaultDuration(faults), ...ends) as Duration;
}

function rejectLateUpdates(
  { updates = [] }: DeployedTable,
  actions: readonly TableAction[],
  duration: Duration,
  fallback: Entry,
): void {
  const changes = [...actions, ...updates.map(({ at }) => ({ at, value: fallback }))];
  const late = changes.find(({ at }) => at >= duration);
  late?.value.fail(
    `the table changes at ${formatDuration(late.at)}, but the workload ends at ${formatDuration(duration)}: expected an earlier time or a longer duration`,
  );
}

function validateClientCount(entry: Entry, clients: number, { zones }: FileTopology): void {
  if (clients > limits.clients) entry.expected(`at most ${limits.clients} clients`);
  if (zones.some((zone) => zone.hasClientCount && zone.clients !== 0))
    entry.fail("topology already has the number of clients: expected it in only one place", "key");
}
