/** Translates a scenario file into what real servers need, and rejects what they cannot do. */

import { parse } from "yaml";
import type { Case, Scenario } from "../../scenarios/engine/scenario.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { type DrawnWorkload, isRecorded } from "../../sim/client/workload/workload.ts";
import { describeFault, type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { toStandardSettings } from "../../sim/parts/settings/setting.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { type Machine, planFault } from "./fault-plan.ts";

/** One case of a file, as plain data. */
export interface TrialPlan {
  readonly name: string;
  readonly system: "mongodb" | "postgres";
  /** The first primary comes first among the database servers. */
  readonly machines: readonly Machine[];
  /** By the servers' own names, in their units. */
  readonly settings: Readonly<Record<string, number | boolean>>;
  /** MongoDB's `w`, or PostgreSQL's `synchronous_commit`. Absent for the server's default. */
  readonly writeLevel?: string;
  readonly writesPerSecond: number;
  readonly durationMs: number;
  readonly faults: readonly FaultSpec[];
}

type Conversion = (value: string) => number | boolean;

const toMs: Conversion = (value) => parseDuration(value)! / 1_000;
const toSeconds: Conversion = (value) => {
  const seconds = parseDuration(value)! / 1e6;
  return Number.isInteger(seconds) ? seconds : reject(`${value}, because they need whole seconds`);
};
const toFlag: Conversion = (value) =>
  value === "on" || value === "off" ? value === "on" : reject(`the mode ${value}: use on or off`);

/** The settings that can be applied, by their native names. */
const conversions: Readonly<Record<TrialPlan["system"], Readonly<Record<string, Conversion>>>> = {
  mongodb: {
    electionTimeoutMillis: toMs,
    heartbeatIntervalMillis: toMs,
    heartbeatTimeoutSecs: toSeconds,
    catchUpTimeoutMillis: toMs,
    chainingAllowed: toFlag,
  },
  postgres: {
    synchronous_mode: toFlag,
    synchronous_mode_strict: toFlag,
    maximum_lag_on_failover: Number,
    ttl: toSeconds,
    loop_wait: toSeconds,
    retry_timeout: toSeconds,
  },
};

const allowedKeys = {
  file: ["systems", "settings", "topology", "workload", "faults", "duration", "question"],
  system: ["system", "label", "settings", "consistency"],
  topology: ["zones", "leader"],
  zone: ["nodes", "clients"],
  workload: ["rate", "writes", "keys"],
};

const limits = { writesPerSecond: 100, durationMs: 1_800_000, databaseServers: 7 };

function reject(what: string): never {
  throw new RangeError(`real servers cannot apply ${what}`);
}

function checkKeys(value: unknown, kind: keyof typeof allowedKeys): void {
  if (typeof value !== "object" || value === null) return;
  const other = Object.keys(value).find((key) => !allowedKeys[kind].includes(key));
  if (other !== undefined)
    reject(`the ${kind} key "${other}": use ${allowedKeys[kind].join(", ")}`);
}

/** @throws RangeError if the file is invalid, or has something that real servers cannot do */
export async function planTrials(text: string) {
  const scenario = await parseScenario(text);
  const file = parse(text);
  checkKeys(file, "file");
  checkKeys(file.topology, "topology");
  checkKeys(file.workload, "workload");
  for (const entry of [file.systems].flat()) checkKeys(entry, "system");
  for (const zone of Object.values<{ nodes?: unknown }>(file.topology?.zones ?? {})) {
    checkKeys(zone, "zone");
    if (Array.isArray(zone?.nodes)) reject("options of single nodes");
  }
  const firstZone = scenario.topology.zones.find(({ machines }) => machines > 0)!.name;
  const leader: string = file.topology?.leader ?? firstZone;
  // Otherwise the seed would choose the model's first primary.
  const pinned = { ...file, topology: { ...file.topology, leader } };
  const plans = scenario.cases.map((each) => planCase(scenario, each, leader));
  return {
    file: file as object,
    scenario: await parseScenario(JSON.stringify(pinned)),
    plans,
  };
}

function planCase(scenario: Scenario, chosen: Case, leaderZone: string): TrialPlan {
  const { name, userSettings = [] } = chosen.column!;
  const system = /^(mongodb|postgres)\b/.exec(name)?.[1] as TrialPlan["system"] | undefined;
  if (system === undefined) return reject(`the system ${name}: use mongodb or postgres`);
  const durationMs = scenario.duration / 1_000;
  if (durationMs > limits.durationMs) reject("a duration above 30min");
  const machines = listMachines(scenario, chosen, leaderZone);
  const { faults } = scenario;
  if (faults.length === 0) reject("a file without faults");
  for (const fault of faults) {
    const servers = machines.filter(({ kind }) => kind === "database").map(({ name }) => name);
    planFault(fault, machines, servers, (problem) => reject(`${describeFault(fault)}: ${problem}`));
    const isOpen = fault.kind === "crash" && getFaultEnd(fault) >= scenario.duration;
    if (isOpen && faults.some(({ kind, from }) => kind === "restart" && from > fault.from))
      reject('a restart after a crash without an end: give the crash a "for"');
  }
  return {
    name,
    system,
    machines,
    settings: convertSettings(system, chosen, userSettings),
    ...readWorkload(chosen.workload ?? scenario.workload!, durationMs),
    durationMs,
    faults,
  };
}

function listMachines({ topology: { zones } }: Scenario, { system }: Case, leaderZone: string) {
  const [clientZone, ...otherClientZones] = zones.filter(({ clients }) => clients !== 0);
  if (clientZone?.clients !== 1 || otherClientZones.length > 0)
    reject(
      "several clients: write zones such as { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 1 } }",
    );
  const { machines } = system.deploy({ zones, clients: 1 });
  const select = (prefix: string, kind: Machine["kind"]): Machine[] =>
    machines.flatMap(({ name, zone }) => (name.startsWith(prefix) ? { name, zone, kind } : []));
  const servers = select("storage-", "database").sort(
    (one, other) => Number(other.zone === leaderZone) - Number(one.zone === leaderZone),
  );
  if (servers.length < 2 || servers.length > limits.databaseServers)
    reject(`${servers.length} database servers: use 2 to ${limits.databaseServers}`);
  const zone = clientZone!.name;
  const client: Machine = { name: `clients-${zone}`, zone, kind: "client" };
  return [client, ...servers, ...select("lock-", "etcd")];
}

/** Includes the values that the model derives from the user's, such as Patroni's adjusted timers. */
function convertSettings(system: TrialPlan["system"], chosen: Case, written: readonly string[]) {
  const known = conversions[system];
  const entries = toStandardSettings(chosen.system.settings).flatMap(
    ({ name, value, native, isDefault }) => {
      const [nativeName = name] = [native ?? []].flat();
      const convert = known[nativeName];
      if (convert === undefined && written.includes(name) && name !== "firstLeader")
        reject(`the setting "${nativeName}"${didYouMean(nativeName, Object.keys(known))}`);
      // The model's default mode is not Patroni's.
      const isNeeded = !isDefault || nativeName === "synchronous_mode";
      return convert !== undefined && isNeeded ? [[nativeName, convert(value)] as const] : [];
    },
  );
  return Object.fromEntries(entries);
}

function readWorkload(workload: NonNullable<Case["workload"]>, durationMs: number) {
  const { arrivals, mix, keys, writeConsistency } = workload as DrawnWorkload;
  if (isRecorded(workload) || arrivals.kind !== "open" || arrivals.rates !== undefined)
    return reject("a rate that changes");
  if (arrivals.perSecond > limits.writesPerSecond) reject("a rate above 100/s");
  if (mix.put !== 1) reject("reads: set workload.writes to 100%");
  // The real client inserts a new row each time.
  const minKeys = Math.ceil((10 * arrivals.perSecond * durationMs) / 1_000);
  if (keys.kind !== "uniform" || keys.keys < minKeys)
    reject(`repeated keys: set workload.keys to at least ${minKeys}`);
  const level = /^(?:w:)?(\d|majority|off|local|remote_write|on|remote_apply)$/.exec(
    writeConsistency ?? "",
  );
  if (writeConsistency !== undefined && level === null) reject(`the level ${writeConsistency}`);
  return { writesPerSecond: arrivals.perSecond, ...(level && { writeLevel: level[1]! }) };
}
