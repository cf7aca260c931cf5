/** Reads what all systems of a scenario file share. Nothing is simulated yet. */

import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import { omitUndefined } from "../../sim/parts/settings/omit-undefined.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import { hasOwnLength } from "../engine/overrides/rate-schedule.ts";
import type { DescriptionFlags } from "../engine/overrides/variants.ts";
import type { WorkloadOverrides } from "../engine/overrides/workload-overrides.ts";
import { fitPlacementToFaults } from "../engine/placement.ts";
import { listTimeline, type TimelineEntry } from "../engine/timeline.ts";
import { describeImplicitTable } from "../inputs/tables/implicit-table.ts";
import { parseWorkloadFlags } from "../inputs/workload/workload-flag-parser.ts";
import { workloadOptions } from "../inputs/workload/workload-options.ts";
import { readRegions, withClientCount } from "./deployment/regions.ts";
import { readTable, readTableFields, type TableReader } from "./deployment/table.ts";
import {
  applyTableActions,
  changesTable,
  isTableAction,
  readTableActions,
  type TableAction,
} from "./deployment/table-actions.ts";
import type { FileTopology } from "./deployment/topology.ts";
import type { Entry } from "./entry.ts";
import { type FileFault, readFaultTimeline } from "./faults.ts";
import { limits } from "./limits.ts";
import { applyOperations } from "./operations.ts";
import { scenarioFileSchema } from "./schema/schema.ts";
import { workloadSchema } from "./schema/workload-schema.ts";
import { type FileTenant, findTenantTimes, fitTenantRates, readTenants } from "./tenants.ts";
import { type FileWorkload, readWorkload } from "./workload.ts";

export interface FileSetup {
  readonly fields: Partial<Record<keyof typeof scenarioFileSchema.properties, Entry>>;
  readonly table: DeployedTable;
  readonly layout: FileTopology;
  /** The workload, or that of the first tenant with the duration of the whole run. */
  readonly load: FileWorkload;
  /** The workload of each tenant, or else the only one. */
  readonly loads: readonly FileWorkload[];
  readonly tenants: readonly FileTenant[];
  readonly faults: readonly FileFault[];
  readonly lateHeals: readonly string[];
  readonly actions: readonly TableAction[];
  readonly timeline: readonly TimelineEntry[];
  /** No key, rate schedule or tenant determines the length of the workload. */
  readonly hasDefaultDuration: boolean;
  /** The length that an option gave the workload, if the timeline is longer. */
  readonly cutAt: Duration | undefined;
  readonly flags: DescriptionFlags;
}

interface SetupContext {
  readonly readTable?: TableReader | undefined;
  /** Another case of the file has a table, whose default load all cases get. */
  readonly isBesideTable: boolean;
  readonly flags: DescriptionFlags;
}

export function readFileSetup(
  file: Entry,
  { readTable: readTableFile, isBesideTable, flags }: SetupContext,
): FileSetup {
  const fields = file.fields(scenarioFileSchema);
  const { faults, lateHeals } = readFaultTimeline(fields.faults?.without(isTableAction));
  const steps = readTableActions(
    fields.faults?.items("a list", limits.faults).filter(isTableAction) ?? [],
  );
  const actions = steps.filter(changesTable);
  const described = fields.table
    ? readTable(fields.table, readTableFile)
    : { ...describeImplicitTable([]), ...(!isBesideTable && { hasSmallLoad: true as const }) };
  const regional = readRegions(described, readTableFields(fields.table), fields.topology);
  const table = applyTableActions(regional.table, actions);
  const planned = applyOperations(regional.layout, table, steps);
  const specs = faults.map(({ spec }) => spec);
  const timeline = listTimeline({ faults: specs, topology: planned.topology, table });
  const given = readSharedWorkload(file, fields, table, chooseDefaultDuration(table, timeline));
  const findSource = ({ kind, spec, at }: TimelineEntry): Entry =>
    (kind === "fault"
      ? faults.find((each) => each.spec === spec)?.entry
      : steps.find((each) => each.at === at)?.value) ?? fields.table!;
  // A plan can look as far ahead as a capacity change that an option gives.
  const { updateTable } = readTableFields(fields.table);
  const own = timeline.filter(
    (it) => !(updateTable?.isOverride && findSource(it) === fields.table),
  );
  const durationEntry = fields.duration ?? given.fields.length;
  const canCut = (durationEntry ?? given.fields.rate)?.isOverride === true;
  const load = canCut ? { ...given, duration: findUncutLength(given, own, fields) } : given;
  const length = durationEntry?.isOverride ? durationEntry.duration() : given.duration;
  for (const each of own) rejectLateEntry(each, load.duration, findSource(each));
  const { clients, rate }: WorkloadOverrides = parseWorkloadFlags(load.options).load;
  if (clients !== undefined && !load.fields.clients!.isOverride)
    validateClientCount(load.fields.clients!, clients, regional.layout);
  const placed = withDefaultPlacement(planned, specs);
  const layout = clients === undefined ? placed : withClientCount(placed, clients);
  const tenants = readTenants({ fields, table, layout }, load.duration);
  const loads = tenants.length > 0 ? tenants.map((each) => each.load) : [load];
  for (const each of canCut ? [] : loads) rejectLateReadBack(each, load.duration);
  const { sortKey, transactions } = describeImplicitTable(loads.map((each) => each.workload));
  for (const each of !table.isImplicit && table.sortKey === undefined ? loads : [])
    if (!each.fields.sortKeys?.isOverride)
      each.fields.sortKeys?.fail("the table has no sort key: add sortKey to table", "key");
  return {
    fields,
    table: {
      ...(sortKey && { sortKey }),
      ...table,
      ...(transactions && { transactions }),
      ...(!durationEntry && { hasDefaultLength: true }),
      notes: [...(table.notes ?? []), ...describeClientRegion(table)],
      assumedWorkload: Object.fromEntries(loads.flatMap((it) => listAssumedOptions(table, it))),
    },
    layout,
    load: { ...loads[0]!, duration: load.duration },
    loads,
    tenants,
    faults,
    lateHeals,
    actions,
    timeline,
    hasDefaultDuration: !durationEntry && tenants.length === 0 && !hasOwnLength(rate),
    cutAt: length < load.duration ? length : undefined,
    flags,
  };
}

/** Returns a length in which the whole timeline and every tenant fit. */
function findUncutLength(
  { duration }: FileWorkload,
  timeline: readonly TimelineEntry[],
  fields: FileSetup["fields"],
): Duration {
  const { last, hasEnd } = findTenantTimes(fields);
  const ends = timeline.map(({ at, until }) => Math.max(at + 1, until));
  return Math.max(duration, hasEnd ? last : last + 1, ...ends) as Duration;
}

function readSharedWorkload(
  file: Entry,
  fields: FileSetup["fields"],
  table: DeployedTable,
  timelineLength: Duration,
): FileWorkload {
  const own = fields.workload?.fields(workloadSchema) ?? {};
  if (fields.duration !== undefined)
    own.length?.fail("length and duration mean the same: expected only one of them", "key");
  const length = fields.duration?.duration();
  if (length === 0) fields.duration!.expected("a duration above 0s");
  const section = fields.workload ?? fields.faults ?? file;
  if ((fields.tenants ?? fields.phases) === undefined)
    return readWorkload(section, own, table, {
      length,
      defaultLength: timelineLength,
      cutsRate: fields.duration?.isOverride === true && !own.rate?.isOverride,
    });
  const { last, hasEnd } = findTenantTimes(fields);
  const tenantsLength = hasEnd || last === 0 ? last : last + seconds(30);
  const defaultLength = fitTenantRates(
    fields,
    Math.max(hasEnd && !fields.faults ? 0 : timelineLength, tenantsLength) as Duration,
  );
  // The other keys need only be valid together with those of each tenant.
  const keys = omitUndefined({ clients: own.clients, length: own.length });
  return readWorkload(section, keys, table, { length, defaultLength });
}

function withDefaultPlacement(layout: FileTopology, specs: readonly FaultSpec[]): FileTopology {
  if (layout.topology.placement !== undefined) return layout;
  const placement = layout.leader === undefined ? "random" : "random-keys";
  return { ...layout, topology: fitPlacementToFaults({ ...layout.topology, placement }, specs) };
}

/** A file with a table has the defaults of the workload flags. */
function listAssumedOptions(
  table: DeployedTable,
  { fields }: FileWorkload,
): readonly (readonly [option: string, value: string])[] {
  if (table.hasSmallLoad) return [];
  const isUsed = {
    rate: fields.workers === undefined,
    writes: fields.requests === undefined,
    keys: true,
  };
  return (Object.keys(isUsed) as (keyof typeof isUsed)[])
    .filter((name) => isUsed[name] && fields[name] === undefined)
    .map((name) => [name, workloadOptions[name].default.replaceAll("`", "")]);
}

const describeClientRegion = ({ isImplicit, regions, everywhere }: DeployedTable) =>
  !isImplicit && regions && !everywhere ? [`Clients are only in ${regions[0]} (allRegions).`] : [];

/**
 * One minute is enough for every system's failover at its defaults, and a capacity change takes two
 * more. A table without a timeline runs for the default of `--duration`.
 */
function chooseDefaultDuration(
  { hasSmallLoad }: DeployedTable,
  timeline: readonly TimelineEntry[],
): Duration {
  const ends = timeline.map(
    ({ kind, until }) => until + seconds(kind === "update-table" ? 180 : 60),
  );
  return Math.max(seconds(hasSmallLoad ? 30 : 10), ...ends) as Duration;
}

/** Every fault ends with the workload, so a later time would silently mean something else. */
function rejectLateEntry(
  { kind, at, until }: TimelineEntry,
  duration: Duration,
  source: Entry,
): void {
  if (at < duration && until <= duration) return;
  const [event, time] = at < duration ? ["ends", until] : ["starts", at];
  source.fail(
    `the ${kind === "fault" ? kind : "step"} ${event} at ${formatDuration(time)}, but the workload ends at ${formatDuration(duration)}: expected an earlier time or a longer duration, or leave out the duration`,
  );
}

function rejectLateReadBack({ workload: { readBack }, fields }: FileWorkload, duration: Duration) {
  if (readBack === undefined || readBack.after < duration) return;
  fields.readBack!.fail(
    `readBack waits ${formatDuration(readBack.after)}, but the workload ends at ${formatDuration(duration)}: expected a shorter delay or a longer duration`,
  );
}

function validateClientCount(entry: Entry, clients: number, { zones }: FileTopology): void {
  if (clients > limits.clients) entry.expected(`at most ${limits.clients} clients`);
  if (zones.some((zone) => zone.hasClientCount && zone.clients !== 0))
    entry.fail("topology already has the number of clients: expected it in only one place", "key");
}
