/**
 * A simulated Region that serves programs outside the simulation. Its owner controls
 * time: `advance` runs the simulation until a program gets a result, and the program must be
 * allowed to continue before the next `advance`.
 */

import { getSystemChecks } from "../../properties/contracts/system-checks.ts";
import { recordHistory } from "../../properties/recorders/history-recorder.ts";
import { type FleetOptions, fleet } from "../../scenarios/systems/dynamodb.ts";
import type { History } from "../../sim/client/history.ts";
import { createFault, type FaultSpec } from "../../sim/faults/schedule.ts";
import { validateFaultTargets } from "../../sim/faults/unknown-targets.ts";
import type { Observer } from "../../sim/kernel/observer.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import type { Address } from "../../sim/kernel/role.ts";
import { createSimulation, type Simulation } from "../../sim/kernel/simulation.ts";
import type { SimulationOptions } from "../../sim/kernel/simulation-options.ts";
import type { Deployment, Stored } from "../../sim/kernel/system.ts";
import { at, type Duration, ms, type SimTime, seconds } from "../../sim/kernel/time.ts";
import { type MachineSpec, place } from "../../sim/kernel/topology.ts";
import { region } from "../../sim/parts/replication/region.ts";
import type { Response } from "../../sim/parts/requests/operation.ts";
import { dynamodbDriver } from "../../sim/systems/dynamodb/driver.ts";
import type { Region } from "../operations/region.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import { caller, restartNote } from "./caller.ts";
import { PendingCalls } from "./pending-calls.ts";
import { packing } from "./record-packing.ts";
import {
  createApiRegion,
  createProcess,
  type RegionParts,
  type RegionProcess,
} from "./region-process.ts";
import { RunTimeTables, toInternalSpec } from "./run-time-tables.ts";

export interface RegionOptions {
  readonly seed: number;
  readonly system: FleetOptions;
  /** The start time of the simulation in Unix milliseconds. */
  readonly startTime: number;
  /** The names of the calling processes. Each runs on a machine of its own; see `getMachineName`. */
  readonly processes: readonly string[];
  readonly faults?: readonly FaultSpec[];
  /** The timeout of one attempt. Defaults to 5 s. */
  readonly timeout?: Duration;
  /** Makes all reads strongly consistent. */
  readonly calm?: boolean;
  /** Defaults to the latencies of a real Region. */
  readonly network?: SimulationOptions["network"];
  /** Whether to record the history. */
  readonly record?: boolean;
  /** The items that the tables contain at the start. */
  readonly stored?: readonly Stored[];
  readonly observers?: readonly Observer[];
}

export interface OpenRegion {
  readonly processes: ReadonlyMap<string, RegionProcess>;
  /** Returns the Region interface that the API's operations use for this process's calls. */
  createApiRegion(process: RegionProcess): Region<RegionRequest>;
  /**
   * Runs the simulation. Returns true once a program gets a result, or false when the simulated
   * time reaches `until` milliseconds.
   */
  advance(until: number): boolean;
  readonly pendingCallCount: number;
  readonly responseCounts: Readonly<Record<Response["kind"], number>>;
  /** Empty unless `record` is set. */
  history(): History;
  readonly machines: readonly MachineSpec[];
  /** A machine has the name of its process, with a prefix if the Region uses that name itself. */
  getMachineName(process: string): string;
  readonly simulation: Simulation;
  /** Returns the name that a table has inside the Region. */
  internalName(table: string): string;
}

export const zones = ["a", "b", "c"];

/**
 * The cluster options for programs, which create and drop tables. They may also commit hundreds of
 * transactions per second, so the transaction ledger must expire entries just as quickly. AWS documents
 * no limit on the calls of a stream reader, so none may fail a program.
 */
const programFleetOptions = {
  transactions: true,
  changingTables: true,
  packing,
  ledgerScanEntries: 10_000,
  maxShardCallsPerSecond: Number.MAX_SAFE_INTEGER,
} as const;

type ProcessListener = (name: string, change: "crash" | "restart") => void;

/** Opens a simulated Region with one caller role for each process. */
export function openRegion(
  options: RegionOptions,
  onProcess: ProcessListener = () => {},
): OpenRegion {
  const { seed, system, startTime, faults = [], calm = false, record = false } = options;
  const fleetSystem = fleet({
    ...programFleetOptions,
    ...system,
    tables: system.tables.map((spec) => toInternalSpec(spec, startTime / 1000)),
  });
  const tables = new RunTimeTables(system.tables, startTime / 1000, (to, command) =>
    simulation.tell(to, command),
  );
  const deployment = fleetSystem.deploy({
    zones: zones.map((name) => ({ name, machines: 1 })),
    clients: options.processes.length,
    stored: (options.stored ?? []).map(tables.withInternalName),
  });
  const { readCommits, sizeOf } = getSystemChecks(fleetSystem);
  const history = recordHistory(readCommits?.(), undefined, dynamodbDriver, sizeOf);
  const calls = new PendingCalls();
  const { callers, getMachineName } = placeCallers(deployment, options);
  const machines = [...deployment.machines, ...callers.map(({ machine }) => machine)];
  validateFaultTargets(faults, { machines: machines.map(({ name }) => name), zones });
  const simulation = createSimulation({
    seed,
    machines,
    network: { connections: deployment.connections, ...(options.network ?? region) },
    placements: [
      ...deployment.placements,
      ...callers.map(({ machine, address, setup }) =>
        place({ address, machine: machine.name, role: caller, setup }),
      ),
    ],
    hostable: deployment.hostable ?? [],
    faults: faults.map(createFault),
    mode: "fast",
    observers: [
      ...(record ? [history.observer] : []),
      calls.observer,
      tables.observer,
      ...(options.observers ?? []),
      observeCrashes(callers, calls, onProcess),
    ],
  });
  const random = createStreams(seed);
  const parts = { simulation, calls, tables, startTime, calm };

  return {
    createApiRegion: (process) => createApiRegion(parts, process),
    processes: new Map(
      callers.map(({ name, address }) => [
        name,
        createProcess(parts, address, random(`outside/${name}`)),
      ]),
    ),
    advance: (until) => advance(parts, at(ms(until))),
    get pendingCallCount() {
      return calls.size;
    },
    responseCounts: calls.responseCounts,
    history: history.history,
    machines,
    getMachineName,
    simulation,
    internalName: tables.getInternalName,
  };
}

function advance({ simulation, calls, tables }: RegionParts, end: SimTime): boolean {
  simulation.forgetUnhostedRoles();
  tables.sendPendingCommand(simulation.now);
  while (!calls.hasReadyCallbacks && simulation.next <= end) {
    simulation.step();
    tables.sendPendingCommand(simulation.now);
  }
  if (calls.hasReadyCallbacks) return calls.runReadyCallbacks();
  simulation.runUntil(end);
  return false;
}

/** Gives each process a machine and a caller role, in the zones in turn. */
function placeCallers(
  deployment: Deployment,
  { processes: names, timeout = seconds(5) }: RegionOptions,
) {
  const streams = deployment.placements
    .map(({ address }) => address)
    .filter((address) => address.startsWith("streams-"));
  const reserved = new Set([...zones, ...deployment.machines.map(({ name }) => name)]);
  const getMachineName = (name: string): string => {
    let machine = name;
    while (reserved.has(machine) || (machine !== name && names.includes(machine)))
      machine = `process-${machine}`;
    return machine;
  };
  const callers = names.map((name, index) => {
    const zone = zones[index % zones.length]!;
    const route = {
      entry: deployment.entry[zone]!,
      entryFailover: deployment.entryFailover,
      streams,
    };
    const setup = { index, clients: names.length, driver: dynamodbDriver, timeout, ...route };
    const machine = { name: getMachineName(name), zone };
    return { name, machine, address: `caller-${name}` as Address, setup };
  });
  return { callers, getMachineName };
}

const observeCrashes = (
  callers: ReturnType<typeof placeCallers>["callers"],
  calls: PendingCalls,
  onProcess: ProcessListener,
): Observer => ({
  onMachine(machine, change) {
    const affected = callers.find((each) => each.machine.name === machine);
    if (affected === undefined || change !== "crash") return;
    calls.cancelAll(affected.address);
    calls.queueCallback(() => onProcess(affected.name, "crash"));
  },
  onNote(from, fact) {
    if (fact.kind !== restartNote.kind) return;
    const affected = callers.find(({ address }) => address === from);
    if (affected !== undefined) calls.queueCallback(() => onProcess(affected.name, "restart"));
  },
});
