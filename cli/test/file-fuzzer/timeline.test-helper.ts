/** Draws the timeline of a generated file from the definitions that the fault reader uses. */

import type { tableActionSchemas } from "../../../scenarios/scenario-file/schema/table-schema.ts";
import type { Field } from "../../../sim/faults/field.ts";
import { type FaultKindName, faultKinds } from "../../../sim/faults/kinds.ts";
import {
  kindAliases,
  listEntryFields,
  timelineActions,
} from "../../../sim/faults/timeline-entry.ts";
import type { Draw } from "./draw.test-helper.ts";
import {
  type FileData,
  hasGsi,
  hasOnlySystems,
  hasRequest,
  hasSystem,
  isProvisioned,
  listRegions,
  listSites,
  relationalNames,
} from "./file-data.test-helper.ts";

const commonActions = ["crash", "kill", "isolate", "outage"];

/** Each returns undefined if the table does not allow the change. */
const tableActions: Record<
  keyof typeof tableActionSchemas,
  (draw: Draw, file: FileData) => unknown
> = {
  "add-index": () => ({ name: "added", partitionKey: "owner" }),
  "drain-node": (_, file) => listRegions(file).length === 0 && "storage-b-1",
  "update-table"(draw, file) {
    if (file.table?.updateTable) return undefined;
    if (!isProvisioned(file)) return { wcu: 50, rcu: 50 };
    const ofIndex = hasGsi(file) ? [{ index: "by-state", wcu: 40 }] : [];
    return draw.pick(["on-demand", { wcu: 40 }, ...ofIndex]);
  },
};

const toKind = (action: string) => kindAliases[action] ?? (action as FaultKindName);

/** Aims the faults at one mechanism. Each of them ends in time for the run to show the recovery. */
export interface TimelineShape {
  readonly actions: readonly string[];
  readonly machine?: string;
  readonly count: number;
  readonly length: "short" | "long";
}

export function drawTimeline(draw: Draw, file: FileData, shape?: TimelineShape): FileData[] {
  const length = Number.parseInt(file.duration ?? file.workload.length, 10);
  const count = shape?.count ?? draw.integer(1, Math.min(3, Math.floor(length / 5)));
  const slot = Math.floor((length - 1) / count);
  const entries = Array.from({ length: count }, (_, index) => {
    const at = index * slot + draw.integer(1, 2);
    if (shape !== undefined) {
      const seconds = shape.length === "short" ? draw.integer(1, 2) : Math.floor(0.7 * slot);
      return drawFault(draw, file, at, at + seconds, shape);
    }
    // A fault usually ends within its slot, because a fault on a machine that is down has no effect.
    const latest = draw.chance(0.15) ? length - 1 : (index + 1) * slot;
    const isPermanent = index === count - 1 && draw.chance(0.2);
    return drawFault(draw, file, at, isPermanent ? undefined : draw.integer(at + 1, latest));
  }).flat();
  for (const [action, drawChange] of Object.entries(tableActions)) {
    const change = hasSystem(file, "dynamodb") && draw.chance(0.1) && drawChange(draw, file);
    if (change) entries.push({ at: `${draw.integer(1, length - 3)}s`, [action]: change });
  }
  if (hasOnlySystems(file, "dynamodb") && listRegions(file).length > 0 && draw.chance(0.3)) {
    entries.push({ at: `${draw.integer(1, 3)}s`, "switch-region": listRegions(file)[0] });
    if (draw.chance(0.5)) entries.push({ at: `${length - 1}s`, "switch-region": "home" });
  }
  // A `heal` must have a fault to end.
  return entries.some(({ heal }) => heal)
    ? entries
    : entries.map((each) => disableSome(draw, each));
}

const disableSome = (draw: Draw, entry: FileData): FileData =>
  draw.chance(0.08) ? { ...entry, disabled: true } : entry;

/** The ring has two nodes in each of the zones a, b and c, and a ring delay of 3 s. */
export function drawRingChanges(draw: Draw, file: FileData): FileData[] {
  const nodes = draw.pickSome(["storage-a-2", "storage-b", "storage-c-2"], 1, 2);
  const pace = nodes.length > 1 && hasSystem(file, "cassandra") && { every: "6s" };
  if (hasSystem(file, "dynamo")) return [disableSome(draw, { at: "2s", join: nodes, ...pace })];
  const drawOptions = () => ({ ...(draw.chance(0.4) && { streaming: false }), ...pace });
  const join = { at: "2s", join: nodes, ...drawOptions() };
  const remove = { at: "14s", remove: nodes, ...drawOptions() };
  return draw.pick([[disableSome(draw, join)], [remove], [join, disableSome(draw, remove)]]);
}

function drawFault(
  draw: Draw,
  file: FileData,
  at: number,
  until?: number,
  shape?: TimelineShape,
): FileData[] {
  const actions = shape?.actions ?? (draw.chance(0.5) ? commonActions : timelineActions);
  const action = draw.pick(actions.filter((each) => canApply(file, toKind(each))));
  const kind = toKind(action);
  const fields: Readonly<Record<string, Field<unknown>>> = faultKinds[kind].fields;
  const sites = draw.pickSome(listSites(file), 3, 3);
  // A witness has no clients that would see it recover.
  if (sites[0] === file.table?.witness && draw.chance(0.6)) sites.reverse();
  const entry: FileData = { at: `${at}s` };
  for (const [index, name] of listEntryFields(kind).entries()) {
    const { unit, whenAbsent } = fields[name]!;
    if (name === "message") {
      // Each database has its own kinds, and a kind that is never sent is rejected.
      if (hasOnlySystems(file, "dynamodb") && draw.chance(0.3))
        entry.message = draw.pick(["append", "append-ack"]);
      continue;
    }
    if (index > 0 && whenAbsent.kind !== "refused" && draw.chance(0.6)) continue;
    entry[index === 0 ? action : name] =
      name === "machine"
        ? (shape?.machine ?? drawMachine(draw, file, kind))
        : drawField(draw, name, unit, sites);
  }
  if (action === "isolate")
    entry.isolate = draw.pick([sites[0], sites[0], "leader-zone", drawMachine(draw, file, kind)]);
  if (kind === "torn-write" || kind === "lost-unsynced-writes")
    return [entry, { at: `${at}.5s`, crash: entry[action], for: "400ms" }];
  if (until === undefined || !("until" in fields)) return [entry];
  if (kind !== "restart" && draw.chance(0.1)) return [entry, { at: `${until}s`, heal: "all" }];
  const length = shape === undefined && draw.chance(0.05) ? draw.pick([0, 1e-7]) : until - at;
  return [{ ...entry, ...(draw.chance(0.8) ? { for: `${length}s` } : { until: `${until}s` }) }];
}

function canApply(file: FileData, kind: FaultKindName): boolean {
  if (kind === "step-down") return !hasSystem(file, "cassandra", "dynamo");
  if (kind === "bridge" && listSites(file).length < 3) return false;
  return file.table?.consistency !== "strong" || (kind !== "bridge" && kind !== "one-way-cut");
}

function drawField(draw: Draw, name: string, unit: string, sites: readonly string[]): unknown {
  const [first, ...others] = sites;
  const byName: Readonly<Record<string, readonly unknown[]>> = {
    receivers: [others],
    sides: [others],
    order: [sites],
    jitter: ["5ms", "0ms"],
    by: ["20ms", "-20ms", "3s", "-3s", "1e-7s"],
  };
  const byUnit: typeof byName = {
    name: [first],
    places: [first],
    "groups of places": [[first, others], sites],
    "two groups of places": [[first, others]],
    share: ["5%", 0.3, "3e+1%", 0.1 + 0.2, 0],
    factor: [10, 200, 1],
    µs: ["20ms", "200ms", "5e-3s"],
    "µs per second": [500, -10_000, 0],
    "true or false": [true],
  };
  return draw.pick(byName[name] ?? byUnit[unit]!);
}

function drawMachine(draw: Draw, file: FileData, kind: FaultKindName): string {
  if (kind === "step-down") return "leader";
  const replicas = ["leader", "leader", "follower", "followers"];
  if (hasGsi(file) && !hasSystem(file, "dynamo")) replicas.push("index-leader");
  const groups = /crash|kill|pause|restart|cut/.test(kind) ? listGroups(file) : [];
  return draw.pick(groups.length > 0 && draw.chance(0.3) ? groups : replicas);
}

function listGroups(file: FileData): string[] {
  if (hasOnlySystems(file, ...relationalNames))
    return ["proxies", ...(hasSystem(file, "relational") ? [] : ["lock-servers"])];
  if (!hasOnlySystems(file, "dynamodb")) return [];
  const isReplicated = listRegions(file).length > 0 && !file.table?.consistency;
  return [
    ...["routers", "routers", "load-balancers", "metadata-servers"],
    ...["admission-servers", "control-plane"],
    ...(file.table?.stream ? ["stream-servers"] : []),
    ...(file.table?.function ? ["stream-consumers"] : []),
    ...(isReplicated ? ["replicators"] : []),
    ...(hasRequest(file, /transact/) ? ["transaction-coordinators"] : []),
  ];
}
