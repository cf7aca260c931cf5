/**
 * Runs a program with many seeds, each with its own faults. On the first failure, it shrinks the
 * faults and reports the failure in detail.
 */

import { describeFault } from "../../sim/faults/describe-fault.ts";
import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { ms, us } from "../../sim/kernel/time.ts";
import { toConsistencySettings } from "../live/consistency-options.ts";
import { drawProgramFaults } from "../live/draw-program-faults.ts";
import { parseDurationOption } from "./duration-option.ts";
import { writeFailureReport } from "./failure-page.ts";
import {
  mainMachine,
  type Program,
  type ProgramOptions,
  type ProgramRun,
  runProgram,
} from "./run-program.ts";

export interface SeedsOptions {
  /** Tables in `CreateTable` format. They exist when the program starts. */
  readonly tables?: readonly object[];
  /** The number of seeds, starting at 1, or a list of seeds. Defaults to 100. */
  readonly seeds?: number | readonly number[];
  /**
   * The faults to inject. With "random" (the default), processes crash, pause, have skewed clocks,
   * and get lost or delayed responses, depending on the seed. With "hard", the Region's machines
   * also crash, so calls may fail after all retries. "none" disables faults, and a list applies the
   * same faults to every seed.
   */
  readonly faults?: "random" | "hard" | "none" | readonly FaultSpec[];
  /**
   * The replication lag of replicas and indexes, such as "500ms". Defaults to a few milliseconds.
   */
  readonly lag?: string;
  /** Makes all reads strongly consistent, updates indexes synchronously and disables throttling. */
  readonly calm?: boolean;
  /** The maximum simulated time of one run. Defaults to "1h". */
  readonly atMost?: string;
  /** The path of the failure report, or false for no report. Defaults to "quorate-failure.html". */
  readonly page?: string | false;
}

/** A failure of the program, with its seed and the smallest set of faults that reproduces it. */
export class FailedSeed extends Error {
  readonly seed: number;
  readonly faults: readonly FaultSpec[];

  constructor(message: string, cause: unknown, seed: number, faults: readonly FaultSpec[]) {
    super(message, { cause });
    this.name = "FailedSeed";
    this.seed = seed;
    this.faults = faults;
  }
}

/** Throws a `FailedSeed` for the first seed on which the program throws. */
export async function everySeedPasses(program: Program, options: SeedsOptions = {}): Promise<void> {
  const { tables = [], faults = "random", lag, calm, atMost = "1h" } = options;
  const consistency = {
    lag: lag === undefined ? undefined : parseDurationOption("lag", lag),
    calm,
  };
  const common = {
    tables,
    settings: toConsistencySettings(consistency),
    calm: calm ?? false,
    atMost: parseDurationOption("atMost", atMost) / 1_000,
  };
  const seeds = listSeeds(options);
  // A first run without faults measures the program's duration and finds the processes that faults
  // can target.
  const faultFreeRun = await runProgram(program, { ...common, seed: 0, faults: [], processes: [] });
  if (faultFreeRun.failure !== undefined) {
    return reportFailure(
      program,
      { ...common, seed: 0, faults: [], processes: faultFreeRun.processes },
      faultFreeRun,
      options,
    );
  }
  const { processes, length } = faultFreeRun;
  const faultsOn = (seed: number): readonly FaultSpec[] => {
    if (typeof faults !== "string") return faults;
    if (faults === "none") return [];
    const isHard = faults === "hard";
    return drawProgramFaults(seed, { program: mainMachine, processes, length: ms(length), isHard });
  };
  for (const seed of seeds) {
    const runOptions = { ...common, seed, faults: faultsOn(seed), processes };
    const run = await runProgram(program, runOptions);
    if (run.failure !== undefined) return reportFailure(program, runOptions, run, options);
  }
}

function listSeeds({ seeds = 100 }: SeedsOptions): readonly number[] {
  const chosen =
    typeof seeds === "number" ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
  if (chosen.length > 0) return chosen;
  throw new RangeError("expected at least one seed, got none");
}

async function reportFailure(
  program: Program,
  runOptions: ProgramOptions,
  failedRun: ProgramRun,
  { page = "quorate-failure.html" }: SeedsOptions,
): Promise<never> {
  const { seed } = runOptions;
  const faults = await shrinkFaults(program, runOptions, failedRun);
  const shrunk = { ...runOptions, faults };
  const run = await runProgram(program, { ...shrunk, record: true });
  const { error } = run.failure ?? failedRun.failure!;
  const message = error instanceof Error ? error.message : String(error);
  const lines = [
    `${message}`,
    "",
    `The program fails on seed ${seed}, ${faults.length === 0 ? "without any faults" : "with these faults:"}`,
    ...faults.map((fault) => `  ${describeFault(fault)}`),
    `replay: everySeedPasses(program, { seeds: [${seed}] })`,
  ];
  if (page !== false)
    lines.push(
      `report of requests and responses: ${writeFailureReport(page, shrunk, run, message)}`,
    );
  throw new FailedSeed(lines.join("\n"), error, seed, faults);
}

/**
 * Removes faults one at a time and shortens the rest, as long as the program still fails in the
 * same way.
 */
async function shrinkFaults(
  program: Program,
  runOptions: ProgramOptions,
  { failure }: ProgramRun,
): Promise<readonly FaultSpec[]> {
  const signature = failureSignature(failure?.error);
  const failsWith = async (faults: readonly FaultSpec[]): Promise<boolean> => {
    const run = await runProgram(program, { ...runOptions, faults });
    return run.failure !== undefined && failureSignature(run.failure.error) === signature;
  };
  let faults = runOptions.faults;
  for (const fault of [...faults].sort((one, other) => getFaultEnd(other) - getFaultEnd(one))) {
    const fewer = faults.filter((each) => each !== fault);
    if (await failsWith(fewer)) faults = fewer;
  }
  for (const [index, fault] of faults.entries()) {
    for (let shrunk = shortenFault(fault); shrunk !== undefined; shrunk = shortenFault(shrunk)) {
      const changed = faults.with(index, shrunk);
      if (!(await failsWith(changed))) break;
      faults = changed;
    }
  }
  return faults;
}

/**
 * Shortens a fault to a quarter of its duration, rounded down to whole milliseconds. Returns
 * undefined if the result is less than 1 ms.
 */
function shortenFault(fault: FaultSpec): FaultSpec | undefined {
  const durationMs = Math.floor((getFaultEnd(fault) - fault.from) / 4_000);
  return durationMs < 1
    ? undefined
    : ({ ...fault, until: us(fault.from + durationMs * 1_000) } as FaultSpec);
}

/** Identifies the kind of failure, ignoring any numbers in its message. */
const failureSignature = (error: unknown): string =>
  error instanceof Error
    ? `${error.name}: ${error.message.replaceAll(/\d+/g, "0")}`
    : String(error);
