/** The Region behind `quorate serve`: the API, and a control route for its clock and faults. */

import { connectionFaultKinds } from "../../properties/generators/fault-parameters.ts";
import { drawSchedule } from "../../properties/generators/fault-schedule.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { createFault, type FaultSpec } from "../../sim/faults/schedule.ts";
import { validateFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { constant } from "../../sim/kernel/random/distribution.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { type Duration, minutes, toMs, us } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/text/counted.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { JsonNestingError, parseLimitedJson } from "../../sim/parts/text/json-limits.ts";
import { getTableName } from "../calls/call-traits.ts";
import { type PacedRegion, paceRegion } from "../clock/paced-region.ts";
import { realNow } from "../clock/real.ts";
import { type ConsistencyOptions, toServerSettings } from "../live/consistency-options.ts";
import { type OpenRegion, openRegion, type RegionOptions, zones } from "../live/open-region.ts";
import { createInitialTables } from "../live/tables.ts";
import type { Leniency } from "../operations/leniency.ts";
import { findTableAt } from "../operations/tables/status.ts";
import { openTableStore } from "../storage/table-store.ts";
import type { ServerScriptStep } from "./script.ts";
import type { ApiBackend } from "./serve-api.ts";
import { TransactionQueue } from "./transaction-queue.ts";

export interface ServedOptions extends ConsistencyOptions {
  readonly seed: number;
  /** The start time in Unix milliseconds. */
  readonly startTime: number;
  /** Tables in `CreateTable` format. */
  readonly tables: readonly object[];
  readonly faults: readonly FaultSpec[];
  /** The intensity of random faults, where 1 is normal. Absent if there are none. */
  readonly intensity?: number;
  /** Whether responses are delayed by their simulated latency. */
  readonly delaysResponses: boolean;
  readonly script?: readonly ServerScriptStep[];
  /** The folder in which tables are saved. If it is absent, they are not saved. */
  readonly folder?: string;
  readonly leniency?: Leniency;
  /** Whether a new table exists only in the Region of the client that created it. */
  readonly separatesRegions?: boolean;
  readonly warn?: (message: string) => void;
}

export interface ServedRegion extends Omit<ApiBackend, "onError"> {
  catchUp(): void;
  /** Resolves if the tables cannot be saved. The server must then stop. */
  readonly saveFailure: Promise<void>;
  /** Abandons any clock skip and finishes saving. Throws a RangeError if a save failed. */
  close(): Promise<void>;
  /** Summarizes the handled requests in one sentence. */
  summary(): string;
}

/**
 * Responses are sent before their simulated latency has passed, which moves the clock ahead of the
 * machine's. On this network, a call takes less simulated time than it takes to compute.
 */
const localNetwork = { withinZone: constant(us(2)), acrossZones: constant(us(2)), bandwidth: 1e12 };

/**
 * Clients of that network see no latency, so simulating CPU queues and background route lookups
 * would only cost time.
 */
const localRequestPath = {
  loadBalancerCpuTime: us(0),
  routerCpuTime: us(0),
  admissionCpuTime: us(0),
  routeCacheRefresh: "on-miss",
  routeCacheMissRate: 0,
} as const;

const callerProcess = "outside";
/** Random faults are generated for one interval of this length at a time. */
const faultInterval = minutes(2);

export async function openServedRegion(options: ServedOptions): Promise<ServedRegion> {
  const { seed, startTime, tables, intensity, delaysResponses, lag, calm = false } = options;
  const { script = [], folder, leniency, separatesRegions } = options;
  const startedAt = realNow();
  const store = folder === undefined ? undefined : openTableStore(folder, options.warn);
  const { account, specs } = await createInitialTables(tables, startTime, { calm, seed, leniency });
  const isLocal = calm && !delaysResponses;
  const regionOptions: RegionOptions = {
    seed,
    startTime,
    processes: [callerProcess],
    system: { tables: specs, ...toServerSettings({ lag, calm }), ...(isLocal && localRequestPath) },
    calm,
    ...(isLocal && { network: localNetwork }),
  };
  const region = store?.restore(account, regionOptions) ?? openRegion(regionOptions);
  for (const { faults = [] } of script) validateTargets(region, faults);
  injectFaults(region, options.faults);
  const paced = paceRegion(region, region.processes.get(callerProcess)!, account, {
    delaysResponses,
    startedAt,
    readStream: calm ? store?.readStream : undefined,
  });

  if (intensity !== undefined) scheduleRandomFaults(region, paced, { seed, intensity });
  scheduleScript(region, paced, script);
  const describeState = (): object => ({
    now: new Date(paced.apiRegion.now()).toISOString(),
    age: `${Math.round(toMs(region.simulation.now))}ms`,
    seed,
    tables: [...account.tables.keys()],
    machines: region.machines.map(({ name }) => name),
    requests: region.responseCounts,
  });

  let hasWarned = false;
  const warnOfSharedTable = (input: unknown, callerRegion: string): void => {
    const table = findTableAt(account, getTableName({ input }), paced.apiRegion.now());
    if (hasWarned || table === undefined || table.arn.includes(`:${callerRegion}:`)) return;
    hasWarned = true;
    options.warn?.(
      `a client in ${callerRegion} cannot create table ${table.name}, because all Regions share their tables. To separate them as on AWS, use --separate-regions.`,
    );
  };

  const queue = calm ? new TransactionQueue() : undefined;

  return {
    call(operation, input, details) {
      const { region = account.region, host: endpoint } = details ?? {};
      if (operation === "CreateTable" && !separatesRegions) warnOfSharedTable(input, region);
      const send = () => paced.call(operation, input, { region, endpoint, separatesRegions });
      const response = queue?.run(operation, send) ?? send();
      return store?.afterSave(response) ?? response;
    },
    pick: paced.apiRegion.pick,
    catchUp: paced.catchUp,
    async control(method, path, body) {
      if (method === "GET" && (path === "" || path === "/")) return describeState();
      if (method !== "POST") return undefined;
      if (path === "/faults") injectFaults(region, readSchedule(parseFaultsJson(body)));
      else if (path === "/heal") region.simulation.endFaults();
      else if (path === "/clock") await paced.skip(toMs(parseClockSkip(body)));
      else return undefined;
      return describeState();
    },
    saveFailure: store?.failure ?? new Promise(() => {}),
    async close() {
      paced.stop();
      await store?.close();
    },
    summary() {
      const { done, rejected, failed } = region.responseCounts;
      const requestTotal = counted(done + rejected + failed, "request");
      return `${requestTotal}, ${rejected} rejected, ${failed} failed or timed out (only the reads and writes that reached the simulated servers)`;
    },
  };
}

const stoppingKinds: readonly FaultSpec["kind"][] = ["crash", "kill", "restart", "wipe"];

function validateTargets({ machines }: OpenRegion, faults: readonly FaultSpec[]): void {
  validateFaultTargets(faults, { machines: machines.map(({ name }) => name), zones });
  for (const fault of faults) {
    if (stoppingKinds.includes(fault.kind) && createFault(fault).machines.includes(callerProcess))
      throw new RangeError(
        `a fault cannot stop machine "${callerProcess}", which represents the server's clients`,
      );
  }
}

/** The caller's machine must survive a zone outage, because it holds the server's calls and timers. */
function spareCaller({ machines }: OpenRegion, fault: FaultSpec): readonly FaultSpec[] {
  if (fault.kind !== "zone-outage") return [fault];
  const { zone, ...fields } = fault;
  return machines
    .filter((machine) => machine.zone === zone && machine.name !== callerProcess)
    .map(({ name }) => ({ ...fields, kind: "crash", machine: name }));
}

function injectFaults(region: OpenRegion, faults: readonly FaultSpec[]): void {
  const { simulation } = region;
  validateTargets(region, faults);
  for (const fault of faults.flatMap((each) => spareCaller(region, each)))
    simulation.addFault(createFault(shiftFault(fault, simulation.now)));
}

function scheduleRandomFaults(
  region: OpenRegion,
  paced: PacedRegion,
  { seed, intensity }: { readonly seed: number; readonly intensity: number },
): void {
  const machines = region.machines.filter(({ name }) => name !== callerProcess);
  const options = { machines, zones, duration: faultInterval, kinds: connectionFaultKinds };
  const startInterval = (index: number): void => {
    const random = createStreams(seed)(`fault-schedule/${index}`);
    injectFaults(region, drawSchedule({ random, intensity, ...options }));
    void paced.apiRegion.wait(toMs(faultInterval)).then(() => startInterval(index + 1));
  };
  startInterval(0);
}

function scheduleScript(
  region: OpenRegion,
  paced: PacedRegion,
  script: readonly ServerScriptStep[],
): void {
  const { simulation } = region;
  for (const { at, faults = [], skip, heal } of script) {
    void paced.apiRegion.wait(Math.max(0, toMs(at) - toMs(simulation.now))).then(() => {
      if (heal) simulation.endFaults();
      injectFaults(region, faults);
      return skip && paced.skip(toMs(skip));
    });
  }
}

/** Shifts a fault in time, because schedules are relative to the moment they are applied. */
function shiftFault(fault: FaultSpec, by: number): FaultSpec {
  const until = "until" in fault ? { until: (fault.until + by) as Duration } : {};
  return { ...fault, from: (fault.from + by) as Duration, ...until } as FaultSpec;
}

function parseFaultsJson(text: string): unknown {
  try {
    return parseLimitedJson(text);
  } catch (error) {
    if (error instanceof JsonNestingError) throw error;
    throw new RangeError("expected a list of faults as JSON");
  }
}

export function parseClockSkip(text: string): Duration {
  const length = parseDuration(text);
  if (length === undefined)
    throw new RangeError(`expected a duration such as 10min, got "${text}"`);
  return length;
}
