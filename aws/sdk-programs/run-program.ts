/**
 * Runs a program once against a simulated Region. The program is ordinary async code in one or more
 * processes, all on simulated time. The same program, seed and faults produce exactly the same
 * calls.
 */

import type { History } from "../../sim/client/history.ts";
import { toMs } from "../../sim/kernel/time.ts";
import type { FleetOptions } from "../../sim/systems/dynamodb/fleet.ts";
import { isTimedFault, type ProgramFault } from "../calls/call-fault.ts";
import { CallInterceptor, sumInjectedWaits } from "../calls/call-interceptor.ts";
import type { SeedRun } from "../calls/seed-search.ts";
import { noteTableReliance } from "../calls/table-reliance.ts";
import { startTime } from "../clock/date.ts";
import { findBlockedOperation, installNetworkBlock } from "../clock/network-block.ts";
import { type OutsideWork, watchOutsideWork } from "../clock/outside-work.ts";
import { currentProcessContext, type ProcessContext } from "../clock/process-context.ts";
import { nextLoopTurn } from "../clock/real.ts";
import { type SdkConfiguration, sdkConfiguration } from "../clock/sdk.ts";
import { useVirtualGlobals } from "../clock/virtual-globals.ts";
import type { StreamHandlerOptions } from "../lambda/handler-options.ts";
import type { LambdaContext, StreamEvent } from "../lambda/stream-event.ts";
import {
  type StreamHandler,
  type StreamSubscription,
  subscribeToStream,
} from "../lambda/stream-handler.ts";
import { BackgroundFaults, placeKeys } from "../live/background-faults.ts";
import { type OpenRegion, openRegion } from "../live/open-region.ts";
import { createInitialTables } from "../live/tables.ts";
import { mainProcess, ProgramProcesses } from "./program-processes.ts";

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
  /** Delivers the records of a table's stream to a Lambda handler, at least once. */
  streamHandler<Event = StreamEvent, Context = LambdaContext>(
    table: string,
    handler: StreamHandler<Event, Context>,
    options?: StreamHandlerOptions,
  ): StreamSubscription;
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
  readonly faults: readonly ProgramFault[];
  /** The processes that get a machine of their own, so that faults can target them. */
  readonly processes: readonly string[];
  /** Makes all reads strongly consistent. */
  readonly calm?: boolean;
  readonly separatesRegions?: boolean;
  /** Whether to keep a record of every API call. */
  readonly keepCalls?: boolean;
  /** Whether to record the history of the Region's requests. */
  readonly record?: boolean;
  /** The run is aborted after this many simulated milliseconds. */
  readonly atMost: number;
}

export interface ProgramRun extends SeedRun {
  /** Empty unless `record` is set. */
  readonly history: History;
  /** The simulated duration in milliseconds. */
  readonly length: number;
  /** The process names in start order. */
  readonly processes: readonly string[];
  /** The processes that were still running when the run ended. */
  readonly unfinished: readonly string[];
  /** The name of the machine that each of these processes gets. */
  readonly machines: readonly string[];
  /** The lengths of the program's timers in milliseconds. */
  readonly timers: readonly number[];
}

export class TimeLimitError extends Error {}

/** Errors from another realm, as in Jest, are not instances of Error. */
export const describeError = (error: unknown): string =>
  String((Object(error) as Partial<Error>).message ?? error);

export async function runProgram(program: Program, options: ProgramOptions): Promise<ProgramRun> {
  const { seed, settings, faults, calm = false, record = false, keepCalls = false } = options;
  const tableOptions = { calm, seed, separatesRegions: options.separatesRegions };
  const { account, specs } = await createInitialTables(options.tables, startTime, tableOptions);
  const region = openRegion(
    {
      seed,
      startTime,
      processes: [mainProcess, ...options.processes],
      faults: faults.filter(isTimedFault),
      system: { tables: specs.map((spec) => placeKeys(spec, faults)), ...settings },
      calm,
      record,
    },
    (name, change) => processes.onMachineChange(name, change),
  );
  const interceptor = new CallInterceptor(faults, { keepCalls });
  const background = new BackgroundFaults(faults, region, account);
  const processes = new ProgramProcesses(region, account, interceptor, background);
  const createWorld = createWorldFactory(region, processes);

  installNetworkBlock();
  const restoreGlobals = useVirtualGlobals();
  const outside = watchOutsideWork(region);
  let failure: ProgramRun["failure"];
  let isOver = false;
  processes
    .run(mainProcess, (context) => program(createWorld(context)))
    .catch((error: unknown) => {
      failure ??= { error };
    })
    .finally(() => {
      isOver = true;
    });
  try {
    await runToCompletion(region, outside, {
      atMost: options.atMost,
      // The time that faults add does not count toward `atMost`.
      grace: sumInjectedWaits(faults),
      isOver: () => isOver || outside.uncaught !== undefined,
      isWaiting: () => region.pendingCallCount > 0 || processes.isRestartPending,
    });
  } catch (error) {
    failure = { error };
  } finally {
    processes.stopAll();
    await outside.stop();
    restoreGlobals();
  }
  // A real process would have ended at the uncaught error, before any later failure.
  if (findBlockedOperation(region) === undefined) failure = outside.uncaught ?? failure;
  const names = [...processes.names];
  return {
    failure,
    calls: noteTableReliance(interceptor.calls),
    appliedFaults: [...interceptor.appliedFaults, ...background.appliedFaults],
    history: region.history(),
    length: toMs(region.simulation.now),
    processes: names,
    unfinished: processes.listUnfinished(),
    machines: names.map(region.getMachineName),
    timers: [...processes.timers],
  };
}

/** Returns the function that gives a process its `World`. All of them share one client. */
function createWorldFactory(region: OpenRegion, processes: ProgramProcesses) {
  const client = sdkConfiguration(() => {
    throw new Error("this client belongs to a simulated program and cannot be used outside it");
  });
  const createWorld = (owner: ProcessContext): World => {
    // A process may use its parent's `clock`, but its own crash must still cancel its sleeps.
    const findCaller = (): ProcessContext => {
      const context = currentProcessContext();
      return context?.run === region ? context : owner;
    };
    return {
      client,
      clock: {
        now: () => findCaller().now(),
        sleep: (length) => new Promise((resolve) => void findCaller().after(length, resolve)),
      },
      process: (name, code) => processes.run(name, (context) => code(createWorld(context))),
      streamHandler: (...parameters) =>
        subscribeToStream(processes.createLambdaHost(), ...parameters),
    };
  };
  return createWorld;
}

/** After this many idle turns of the real event loop, the program is considered stuck. */
const maxIdleTurns = 20_000;

interface RunLimits {
  readonly atMost: number;
  readonly grace: number;
  isOver(): boolean;
  isWaiting(): boolean;
}

/** Advances simulated time until the program finishes. */
async function runToCompletion(
  region: OpenRegion,
  outside: OutsideWork,
  { atMost, grace, isOver, isWaiting }: RunLimits,
): Promise<void> {
  let idleTurns = 0;
  for (;;) {
    await (idleTurns > 0 ? nextLoopTurn() : outside.yieldToProcesses());
    const blocked = findBlockedOperation(region);
    if (blocked !== undefined) throw blocked;
    if (outside.nondeterminism !== undefined) {
      throw new Error(
        `the program ${outside.nondeterminism}, which a seed cannot reproduce: expected code that waits only on simulated time`,
      );
    }
    if (isOver()) return;
    if (outside.isUnderWay) continue;
    if (isWaiting()) {
      idleTurns = 0;
      if (!region.advance(atMost + grace)) {
        throw new TimeLimitError(
          `the program did not finish within ${atMost / 1_000} s of simulated time; the option atMost raises this limit`,
        );
      }
    } else {
      idleTurns += 1;
      if (idleTurns > maxIdleTurns)
        throw new Error("the program is stuck: it is waiting for something that will never happen");
    }
  }
}
