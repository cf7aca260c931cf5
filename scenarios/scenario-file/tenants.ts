/** Reads `tenants` and `phases`. A phase is a tenant that starts when the previous one ends. */

import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import { fitLength } from "../engine/overrides/rate-schedule.ts";
import type { Tenant, Topology } from "../engine/scenario.ts";
import { assignClients } from "../engine/table-topology.ts";
import { asObject, isObject } from "../inputs/parsing.ts";
import { parseWorkloadFlags } from "../inputs/workload/workload-flag-parser.ts";
import { toTableTopology, withClientCount, withZones } from "./deployment/regions.ts";
import type { FileTopology } from "./deployment/topology.ts";
import type { Entry } from "./entry.ts";
import { limits } from "./limits.ts";
import { readOptions } from "./options.ts";
import {
  clientCountSchema,
  tenantNamePattern,
  tenantSchema,
  workloadSchema,
} from "./schema/workload-schema.ts";
import { type FileWorkload, readWorkload } from "./workload.ts";

export interface FileTenant {
  readonly entry: Entry;
  readonly from: Duration;
  readonly until: Duration | undefined;
  readonly load: FileWorkload;
  /** The file's zones, with this tenant's clients. */
  readonly layout: FileTopology;
}

type FileFields = Partial<Record<"workload" | "tenants" | "phases", Entry>>;

function listEntries({ tenants, phases }: FileFields): readonly Entry[] {
  if (tenants) phases?.fail("phases and tenants exclude each other: expected only one", "key");
  const list = tenants ?? phases;
  const what = "a mapping such as {quiet: {until: 10s}, busy: {rate: 500/s}}";
  const entries = list?.entries(what) ?? [];
  if (entries.length === 0) list?.expected(what);
  if (entries.length > limits.tenants) list!.expected(`at most ${limits.tenants} entries`);
  for (const entry of entries.filter(({ key }) => !new RegExp(tenantNamePattern).test(key)))
    entry.fail(`invalid name "${entry.key}": expected a letter, then letters or digits`, "key");
  return entries;
}

/** Returns the time by which the workload has ended, if every tenant has an end, or else started. */
export function findTenantTimes(fields: FileFields) {
  const intervals = listEntries(fields).map((entry) => entry.fields(tenantSchema));
  const times = intervals.flatMap(({ from, until }) => (until ?? from)?.duration() ?? []);
  const hasEnd = times.length > 0 && intervals.every(({ until }) => until !== undefined);
  return { last: Math.max(0, ...times) as Duration, hasEnd };
}

/** Returns a default length, or a longer one in which the listed rates of every tenant fit. */
export function fitTenantRates(fields: FileFields, length: Duration): Duration {
  let previousEnd = 0;
  const ends = listEntries(fields).map((entry) => {
    const {
      from,
      until,
      rate = fields.workload?.fields(workloadSchema).rate,
    } = entry.fields(tenantSchema);
    const start = from?.duration() ?? previousEnd;
    if (fields.phases) previousEnd = until?.duration() ?? 0;
    const segments =
      rate && !until ? parseWorkloadFlags(readOptions({ rate })).load.rate : undefined;
    return segments ? start + fitLength(segments, (length - start) as Duration) : 0;
  });
  return Math.max(length, ...ends) as Duration;
}

export function readTenants(
  { fields, table, layout }: { fields: FileFields; table: DeployedTable; layout: FileTopology },
  duration: Duration,
): readonly FileTenant[] {
  const { length: _, ...shared } = fields.workload?.fields(workloadSchema) ?? {};
  rejectReplacedOptions(shared, fields);
  let previousEnd = 0 as Duration;
  return listEntries(fields).map((entry, index, all): FileTenant => {
    const { from: start, until: end, clients, ...own } = entry.fields(tenantSchema);
    if (fields.phases && index < all.length - 1 && end === undefined)
      entry.fail(`the phase ${entry.key} has no end: add one, such as until: 30s`, "key");
    const [from, until] = [start?.duration() ?? previousEnd, end?.duration()];
    if (from < previousEnd) start!.expected("a time after the end of the previous phase");
    if ((until ?? from + 1) > duration)
      (end ?? start ?? entry).fail(
        `the workload ends at ${formatDuration(duration)}: expected an earlier time or a longer duration`,
      );
    if (until! <= from) end!.expected(`a time after ${formatDuration(from)}`);
    if (fields.phases) previousEnd = until!;
    const inherited = Object.entries(shared).filter(([key]) => !isReplaced(key, own));
    const length = ((until ?? duration) - from) as Duration;
    const keys = { ...Object.fromEntries(inherited), ...own };
    const load = readWorkload(entry, keys, table, { length, start: from });
    return { entry, from, until, load, layout: clients ? readClients(clients, layout) : layout };
  });
}

function rejectReplacedOptions(shared: Readonly<Record<string, Entry>>, fields: FileFields): void {
  const tenants = listEntries(fields);
  for (const [key, entry] of tenants.length > 0 ? Object.entries(shared) : []) {
    const hasOwn = ({ value }: Entry) => key in asObject(value) || isReplaced(key, asObject(value));
    if (entry.isOverride && tenants.every(hasOwn))
      entry.fail(
        `every ${fields.phases ? "phase" : "tenant"} has its own ${key}: did you mean --set ${tenants[0]!.path.join(".")}.${key}=${entry.value}?`,
      );
  }
}

/** The keys of the shared workload that a tenant's own key replaces, besides the one of its name. */
const replacedKeys: Readonly<Record<string, readonly string[]>> = {
  workers: ["rate"],
  rate: ["workers", "thinkTime"],
  requests: ["writes"],
  reads: ["strongReads"],
  strongReads: ["reads"],
  itemBytes: ["valueBytes"],
  valueBytes: ["itemBytes"],
  keys: ["hotKey"],
};

export const isReplaced = (key: string, changes: object): boolean =>
  Object.keys(changes).some((each) => Object(replacedKeys[each]).includes?.(key));

function readClients(entry: Entry, layout: FileTopology): FileTopology {
  if (!isObject(entry.value))
    return withClientCount(layout, entry.number({ ...clientCountSchema, minimum: 1 }));
  const names = layout.zones.map(({ name }) => name);
  const counts = new Map(
    entry.entries("").map((each) => {
      if (!names.includes(each.key))
        each.fail(`unknown zone "${each.key}"${didYouMean(each.key, names)}`, "key");
      return [each.key, each.number(clientCountSchema)];
    }),
  );
  if (![...counts.values()].some(Boolean)) entry.expected("at least one client");
  return withZones(
    layout,
    layout.zones.map((it) => ({ ...it, clients: counts.get(it.name) ?? 0, hasClientCount: true })),
  );
}

export const withoutClients = (topology: Topology): Topology => ({
  ...topology,
  zones: topology.zones.map((zone) => ({ ...zone, clients: 0 })),
});

/** @param table set for DynamoDB, whose Regions have three zones each */
export function toTenant(
  { entry, from, until, layout }: FileTenant,
  workload: DrawnWorkload,
  table?: DeployedTable,
): Tenant {
  const { topology, workload: assigned } = table
    ? assignClients(table, toTableTopology(layout), workload)
    : { topology: layout.topology, workload };
  const zones = topology.zones.flatMap(({ name, clients }) => (clients ? [[name, clients]] : []));
  return {
    name: entry.key,
    workload:
      assigned ??
      entry.fail(
        `${entry.key} has clients in several Regions of a global table: expected one tenant for each, such as {clients: {${table!.regions![0]}: 6}}`,
        "key",
      ),
    zones: Object.fromEntries(zones),
    ...(from > 0 && { from }),
    ...(until !== undefined && { until }),
  };
}
