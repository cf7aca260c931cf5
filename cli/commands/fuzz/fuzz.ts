import { Option } from "commander";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { databaseNames } from "../../../scenarios/systems/registry/databases.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { loadUserScenario } from "../../catalog/user-scenario/load.ts";
import { isCodeFile, isFile } from "../../catalog/user-scenario/path.ts";
import { getLoadOptions, parameterOption } from "../../options/parameter-flag.ts";
import { parseSeed } from "../../options/seed.ts";
import { rejectVary } from "../../options/vary.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { runSweep } from "../sweep/run-sweep.ts";
import { withAdvancedSearchFlags, withSearchFlags } from "../sweep/search-flags.ts";
import { sweepExitCode } from "../sweep/summary.ts";
import { parseRealTime, readSweep, type SweepFlags } from "../sweep/sweep-request.ts";

interface FuzzFlags extends SweepFlags {
  readonly time?: string;
  readonly firstSeed?: string;
  readonly keepGoing?: true;
}

/**
 * `quorate fuzz`: runs a sweep (a run for each of many seeds) of a scenario that is generated anew
 * for each seed.
 */
export const fuzzCommand: CommandFactory = (io, done) => {
  const fuzz = createCommand(
    io,
    "fuzz",
    "search for bugs with random configurations, workloads and faults",
  )
    .argument("<system>", `${databaseNames.join(", ")}, a scenario or a protocol file`)
    .optionsGroup("Options:")
    .addOption(
      new Option(
        "--time <length>",
        "search for this long; default 1min unless --seeds is given",
      ).conflicts("timeBudget"),
    )
    .option("--seeds <a..b>", "run exactly the seeds from a to b (20 means 1..20)")
    .addOption(
      new Option("--first-seed <n>", "start a timed search at this seed; default 1").conflicts(
        "seeds",
      ),
    )
    .addOption(
      new Option("--keep-going", "continue after the first failure").conflicts("stopOnFailure"),
    )
    .option("--faults <which>", "random:3 injects three times as many faults")
    .addOption(parameterOption());
  return withAdvancedSearchFlags(withSearchFlags(fuzz))
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate fuzz cassandra --seeds 1..5 --jobs 1",
        output: ["…", "verdict: holds — no check failed in any of 5 runs."],
      }),
    )
    .action(async (system: string, flags: FuzzFlags) => {
      const scenario = await findTarget(io, system, flags);
      rejectVary("fuzz", scenario, flags);
      const request = readSweep(io, [scenario], toSweepFlags(system, flags));
      const summary = await runSweep(io, {
        ...request,
        isOpenEnded: flags.seeds === undefined,
        // A user's handler may never return, and --max-events may raise the event budget.
        hasShortRuns: !isFile(system) && flags.maxEvents === undefined,
      });
      done(sweepExitCode(summary));
    });
};

/** A file that generates its runs anyway needs no `fuzz:` prefix in the printed commands. */
async function findTarget(io: Io, target: string, flags: FuzzFlags): Promise<Scenario> {
  const plain = isCodeFile(target) ? await loadUserScenario(io.directory, target) : undefined;
  return plain?.generate ? plain : findScenario(io, fuzzPrefix + target, getLoadOptions(flags));
}

function toSweepFlags(system: string, flags: FuzzFlags): SweepFlags {
  const { seeds, bug, keepGoing, shard, firstSeed = "1" } = flags;
  if (shard !== undefined && seeds === undefined) {
    throw new UsageError("--shard divides a range of seeds: expected --seeds as well");
  }
  const time = flags.time ?? flags.timeBudget ?? (seeds === undefined ? "1min" : undefined);
  const milliseconds = time === undefined ? 0 : parseRealTime("--time", time);
  const first = parseSeed(firstSeed, "--first-seed");
  const runs = Math.min(Math.ceil(milliseconds), maxRuns);
  return {
    ...flags,
    seeds: seeds ?? `${first}..${Math.min(first + runs - 1, Number.MAX_SAFE_INTEGER)}`,
    ...(time !== undefined && { timeBudget: time }),
    ...(!keepGoing && { stopOnFailure: true }),
    // Remove the system prefix from the bug name, because `quorate bugs` prints names as
    // SYSTEM/NAME.
    ...(bug?.startsWith(`${system}/`) && { bug: bug.slice(system.length + 1) }),
  };
}

/**
 * The maximum number of runs in a timed search, which otherwise plans one run per millisecond. The
 * limit exists because a sweep keeps each run's result in memory.
 */
const maxRuns = 100_000;
