/** Translates a scenario file into what real servers need, and rejects what they cannot do. */

import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import { describeFault, type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { findSettingValue } from "../../sim/parts/settings/setting.ts";
import { type Machine, planFault } from "./fault-plan.ts";
import { type FileCase, type FileEntry, listClientZones } from "./file-cases.ts";
import { convertSettings, reject, type SystemName } from "./settings.ts";

/** One case of a file, as plain data. */
export interface TrialPlan {
  readonly name: string;
  readonly system: SystemName;
  /** A client host comes first, and the first primary comes first among the database servers. */
  readonly machines: readonly Machine[];
  /** By the servers' own names, in their units. */
  readonly settings: Readonly<Record<string, number | boolean | string>>;
  readonly client: ClientOptions;
  readonly workload: WorkloadPlan;
  readonly warmUpMs: number;
  readonly durationMs: number;
  /** How long a fault can outlast the workload. */
  readonly drainMs: number;
  readonly faults: readonly FaultSpec[];
}

export interface ClientOptions {
  /** By the model's names. */
  readonly settings: Readonly<Record<string, string>>;
  readonly readLevel: string;
  /** Cassandra's level, MongoDB's `w`, or `synchronous_commit`. Absent for the server's default. */
  readonly writeLevel?: string;
  readonly valueBytes: number;
}

export interface WorkloadPlan {
  readonly perSecond: number;
  /** This measures an outage more precisely. Otherwise, arrivals are a Poisson process. */
  readonly isEvenlySpaced: boolean;
  readonly writeShare: number;
  readonly keys: number;
  readonly clientZones: readonly string[];
}

const sharedKeys = ["settings", "topology", "workload", "faults", "duration", "expect"];

const allowedKeys = {
  file: ["systems", ...sharedKeys, "cases", "question", "metrics"],
  case: ["name", "label", "system", ...sharedKeys],
  system: ["system", "label", "settings", "consistency"],
  topology: ["zones", "leader"],
  zone: ["nodes", "clients"],
  workload: ["rate", "writes", "reads", "keys", "itemBytes", "valueBytes"],
};

const limits = { perSecond: 400, durationMs: 1_800_000, databaseServers: 7, clients: 30 };

function checkKeys(value: unknown, kind: keyof typeof allowedKeys): void {
  if (typeof value !== "object" || value === null) return;
  const other = Object.keys(value).find((key) => !allowedKeys[kind].includes(key));
  if (other !== undefined)
    reject(`the ${kind} key "${other}": use ${allowedKeys[kind].join(", ")}`);
}

function checkEntry(entry: FileEntry, kind: "file" | "case"): void {
  checkKeys(entry, kind);
  checkKeys(entry.topology, "topology");
  checkKeys(entry.workload, "workload");
  for (const system of [entry.systems, entry.system].flat()) checkKeys(system, "system");
  for (const zone of Object.values(entry.topology?.zones ?? {})) {
    checkKeys(zone, "zone");
    if (Array.isArray(zone?.nodes)) reject("options of single nodes");
  }
}

/** @throws RangeError if the case has something that real servers cannot do */
export function planTrial(fileCase: FileCase): TrialPlan {
  const { file, caseIndex, name, scenario, chosen, isFailover } = fileCase;
  checkEntry(file, "file");
  checkEntry(file.cases?.[caseIndex] ?? {}, "case");
  const system =
    findSystem(fileCase) ?? reject(`the system of ${name}: use cassandra, mongodb or postgres`);
  const durationMs = scenario.duration / 1_000;
  if (durationMs > limits.durationMs) reject("a duration above 30min");
  const machines = listMachines(fileCase);
  checkFaults(fileCase, machines);
  const { server, client } = convertSettings(system, chosen);
  return {
    name,
    system,
    machines,
    settings: server,
    workload: planWorkload(fileCase),
    client: planClient(scenario.workload as DrawnWorkload, client),
    // Cassandra's speculation threshold needs a few of its 5 s periods to follow the workload.
    warmUpMs: system === "cassandra" ? 16_000 : isFailover ? 0 : 5_000,
    durationMs,
    // The Java driver times out after 2 s. The MongoDB driver could wait forever.
    drainMs: system === "cassandra" ? 2_200 : 0,
    faults: scenario.faults,
  };
}

/** Returns undefined if the script has no real servers for the case's system. */
export function findSystem({ chosen: { system } }: FileCase): SystemName | undefined {
  if (system.name === "cassandra" || system.name === "mongodb") return system.name;
  return findSettingValue(system.settings, "engine") === "postgresql" ? "postgres" : undefined;
}

function checkFaults({ scenario }: FileCase, machines: readonly Machine[]): void {
  const { faults, duration } = scenario;
  const servers = machines.filter(({ kind }) => kind === "database").map(({ name }) => name);
  for (const fault of faults) {
    const rejectFault = (problem: string) => reject(`${describeFault(fault)}: ${problem}`);
    planFault(fault, machines, servers, rejectFault);
    const isOpen = fault.kind === "crash" && getFaultEnd(fault) >= duration;
    if (isOpen && faults.some(({ kind, from }) => kind === "restart" && from > fault.from))
      reject('a restart after a crash without an end: give the crash a "for"');
  }
}

function listMachines({ scenario, chosen, leader }: FileCase): readonly Machine[] {
  const { machines } = chosen.system.deploy({ zones: scenario.topology.zones, clients: 1 });
  const select = (prefix: string, kind: Machine["kind"]): Machine[] =>
    machines.flatMap(({ name, zone }) => (name.startsWith(prefix) ? { name, zone, kind } : []));
  const servers = select("storage-", "database").sort(
    (one, other) => Number(other.zone === leader) - Number(one.zone === leader),
  );
  if (servers.length < 2 || servers.length > limits.databaseServers)
    reject(`${servers.length} database servers: use 2 to ${limits.databaseServers}`);
  const clients = [...new Set(listClientZones(scenario))].map(
    (zone): Machine => ({ name: `clients-${zone}`, zone, kind: "client" }),
  );
  return [...clients, ...servers, ...select("lock-", "etcd")];
}

function planWorkload({ scenario, isFailover }: FileCase): WorkloadPlan {
  const { arrivals, mix, keys } = scenario.workload as DrawnWorkload;
  if (arrivals.kind !== "open" || arrivals.rates !== undefined)
    return reject("a rate that changes");
  const { perSecond } = arrivals;
  if (perSecond > limits.perSecond) reject(`a rate above ${limits.perSecond}/s`);
  if (mix.get + mix.put < 0.999_999) reject("requests other than gets and puts");
  if (keys.kind !== "uniform") return reject("skewed keys: set workload.keys to a number");
  const clientZones = listClientZones(scenario);
  if (clientZones.length > limits.clients) reject(`more than ${limits.clients} clients`);
  return {
    perSecond,
    isEvenlySpaced: isFailover,
    writeShare: mix.put,
    keys: keys.keys,
    clientZones,
  };
}

function planClient(workload: DrawnWorkload, settings: ClientOptions["settings"]): ClientOptions {
  const { reads, mix, valueBytes, writeConsistency = settings.writeConsistency } = workload;
  if (typeof reads !== "string") return reject("a mix of read levels");
  const readLevel = settings[`${reads}ReadLevel`] ?? reads;
  if (mix.get > 0 && readLevel === "linearizable" && settings.readPreference !== "primary")
    reject("linearizable reads from a secondary: choose a level such as mongodb:majority+local");
  const level = /^(?:w:)?(\d|majority|off|local|remote_write|on|remote_apply|[A-Z_]+)$/.exec(
    writeConsistency ?? "",
  );
  if (writeConsistency !== undefined && level === null) reject(`the level ${writeConsistency}`);
  return { settings, readLevel, valueBytes, ...(level && { writeLevel: level[1]! }) };
}
