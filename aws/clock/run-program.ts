/**
 * Runs a program once against a simulated Region. The program is ordinary async code in one or more
 * processes, all on simulated time. The same program, seed and faults produce exactly the same
 * calls.
 */

import type { StatusInterval } from "../../properties/result.ts";
import type { History } from "../../sim/client/history.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { toMs } from "../../sim/kernel/time.ts";
import type { FleetOptions } from "../../sim/systems/dynamodb/fleet.ts";
import { type OpenRegion, openRegion } from "../live/open-region.ts";
import { createInitialTables } from "../live/tables.ts";
import { call } from "../operations/call.ts";
import { findBlockedOperation, installNetworkBlock } from "./network-block.ts";
import { type OutsideWork, watchOutsideWork } from "./outside-work.ts";
import { type ProcessContext, runInProcessContext } from "./process-context.ts";
import { nextLoopTurn } from "./real.ts";
import { type SdkConfiguration, sdkConfiguration } from "./sdk.ts";
import { useVirtualGlobals } from "./virtual-globals.ts";

/** The environment that a simulated program receives. */
export interface World {
  /** The configuration for SDK clients: `new DynamoDBClient(client)`. */
  readonly client: SdkConfiguration;
  readonly clock: Clock;
  /**
   * Runs code as a separate process, on a machine that faults may crash, pause or partition. After
   * a crash, the code restarts with only the data that it stored. Resolves to the code's return
   * value.
   */
  process<Result>(name: string, code: (world: World) => Promise<Result>): Promise<Result>;
}

export interface Clock {
  /** Returns Unix milliseconds, like `Date.now()`. */
  now(): number;
  sleep(milliseconds: number): Promise<void>;
}

export type Program = (world: World) => Promise<unknown>;

export interface ProgramOptions {
  readonly seed: number;
  /** Tables in `CreateTable` format. They exist when the program starts. */
  readonly tables: readonly object[];
  readonly settings: Omit<FleetOptions, "tables">;
  readonly faults: readonly FaultSpec[];
  /** The names of the program's processes, if they are known in advance. */
  readonly processes: readonly string[];
  /** Makes all reads strongly consistent. */
  readonly calm?: boolean;
  /** Whether to record the history and the status of the Region's replicas. */
  readonly record?: boolean;
  /** The run is aborted after this many simulated milliseconds. */
  readonly atMost: number;
}

export interface ProgramRun {
  /** The error that the program threw, if any. */
  readonly failure: { readonly error: unknown } | undefined;
  /** Empty unless `record` is set. */
  readonly history: History;
  /** The simulated duration in milliseconds. */
  readonly length: number;
  /** The process names in start order. */
  readonly processes: readonly string[];
  /** The status of each replica over time. Empty unless `record` is set. */
  readonly statuses: readonly StatusInterval[];
  readonly events: number;
  /** Empty unless `record` is set, because computing it costs as much as thousands of calls. */
  readonly fingerprint: string;
}

/** The machine that runs the main program. It never crashes or pauses. */
export const mainMachine = "program";
/** The number of processes that may start in addition to those known by name. */
const spareMachines = 16;
const startTime = Date.UTC(2026, 0, 1);

export async function runProgram(program: Program, options: ProgramOptions): Promise<ProgramRun> {
  const { seed, settings, faults, processes, atMost, calm = false, record = false } = options;
  const { account, specs } = await createInitialTables(options.tables, startTime, { calm, seed });
  const machines = [mainMachine, ...processes];
  for (let count = 1; count <= spareMachines; count += 1) machines.push(`process-${count}`);
  const lifecycles = new Map<string, ProcessLifecycle>();
  /** The number of crashed processes that will restart. */
  let crashedProcesses = 0;
  const region = openRegion(
    {
      seed,
      began: startTime,
      processes: machines,
      faults,
      system: { tables: specs, ...settings },
      calm,
      record,
    },
    (machine, change) => {
      const lifecycle = lifecycles.get(machine);
      if (lifecycle === undefined) return;
      if (change === "ended") {
        lifecycle.end();
        crashedProcesses += 1;
      } else {
        lifecycle.begin();
        crashedProcesses -= 1;
      }
    },
  );
  const client = sdkConfiguration(() => {
    throw new Error("this client belongs to a simulated program and cannot be used outside it");
  });
  const names = new Map<string, string>();

  const createContext = (machine: string): ProcessContext & { isOver: boolean } => {
    const process = region.processes.get(machine)!;
    const front = region.front(process);
    const site: ProcessContext & { isOver: boolean } = {
      isOver: false,
      run: region,
      now: process.now,
      after: (length, then) =>
        site.isOver ? () => {} : process.after(length, () => site.isOver || then()),
      pick: process.pick,
      call: (operation, input) =>
        site.isOver ? new Promise(() => {}) : call(operation, input, front, account),
    };
    return site;
  };

  const createWorld = (site: ProcessContext): World => ({
    client,
    clock: {
      now: site.now,
      sleep: (length) => new Promise((resolve) => void site.after(length, resolve)),
    },
    process: (name, code) => {
      if (names.has(name))
        throw new RangeError(
          `duplicate process name ${name}: expected a unique name for each process`,
        );
      const machine = processes.includes(name) ? name : `process-${names.size + 1}`;
      if (!region.processes.has(machine))
        throw new RangeError(`too many processes: expected at most ${spareMachines}`);
      names.set(name, machine);
      return runProcess(machine, code);
    },
  });

  /** Runs the code on a machine, and restarts it after every crash until it finishes. */
  const runProcess = <Result>(
    machine: string,
    code: (world: World) => Promise<Result>,
  ): Promise<Result> =>
    new Promise((resolve, reject) => {
      let site: ReturnType<typeof createContext> | undefined;
      const lifecycle: ProcessLifecycle = {
        end() {
          if (site !== undefined) site.isOver = true;
        },
        begin() {
          const context = createContext(machine);
          site = context;
          const finish = (settle: () => void): void => {
            if (context.isOver) return;
            lifecycles.delete(machine);
            settle();
          };
          runInProcessContext(context, async () => code(createWorld(context))).then(
            (result) => finish(() => resolve(result)),
            (error: unknown) => finish(() => reject(error)),
          );
        },
      };
      lifecycles.set(machine, lifecycle);
      lifecycle.begin();
    });

  installNetworkBlock();
  const restoreGlobals = useVirtualGlobals();
  const outside = watchOutsideWork(region);
  let failure: ProgramRun["failure"];
  let isOver = false;
  runProcess(mainMachine, program)
    .catch((error: unknown) => {
      failure = { error };
    })
    .finally(() => {
      isOver = true;
    });
  try {
    await runToCompletion(region, outside, {
      atMost,
      isOver: () => isOver,
      // `region.open` is the number of pending calls.
      isWaiting: () => region.open + crashedProcesses > 0,
    });
  } catch (error) {
    failure = { error };
  } finally {
    for (const lifecycle of lifecycles.values()) lifecycle.end();
    outside.stop();
    restoreGlobals();
  }
  const length = toMs(region.simulation.now);
  const { simulation } = region;
  return {
    failure,
    history: region.history(),
    length,
    processes: [...names.keys()],
    statuses: region.statuses(),
    events: simulation.events,
    fingerprint: record ? simulation.fingerprint() : "",
  };
}

interface ProcessLifecycle {
  end(): void;
  begin(): void;
}

/** After this many idle turns of the real event loop, the program is considered stuck. */
const maxIdleTurns = 20_000;

/** Advances simulated time until the program finishes. */
async function runToCompletion(
  region: OpenRegion,
  outside: OutsideWork,
  {
    atMost,
    isOver,
    isWaiting,
  }: {
    readonly atMost: number;
    isOver(): boolean;
    isWaiting(): boolean;
  },
): Promise<void> {
  let idleTurns = 0;
  for (;;) {
    await (idleTurns > 0 ? nextLoopTurn() : outside.rest());
    const blocked = findBlockedOperation(region);
    if (blocked !== undefined) throw blocked;
    if (outside.escape !== undefined) {
      throw new Error(
        `the program ${outside.escape}, which a seed cannot reproduce: expected code that waits only on simulated time`,
      );
    }
    if (isOver()) return;
    if (outside.isUnderWay) continue;
    if (isWaiting()) {
      idleTurns = 0;
      if (!region.advance(atMost)) {
        throw new Error(`the program did not finish within ${atMost / 1_000} s of simulated time`);
      }
    } else {
      idleTurns += 1;
      if (idleTurns > maxIdleTurns)
        throw new Error("the program is stuck: it is waiting for something that will never happen");
    }
  }
}
