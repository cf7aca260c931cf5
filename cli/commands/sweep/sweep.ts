import { findScenario } from "../../catalog/catalog.ts";
import { loadAllScenarios } from "../../catalog/catalog-files.ts";
import { type SystemFlag, withSystemSuffix } from "../../catalog/system-suffix.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { systemOption } from "../../options/system-flag.ts";
import { isFaultMatrix, type VaryFlags, withVaryFlags } from "../../options/vary.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { UsageError } from "../../process/usage-error.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { runSweep } from "./run-sweep.ts";
import { withAdvancedSearchFlags, withSearchFlags } from "./search-flags.ts";
import { sweepExitCode } from "./summary.ts";
import { addVariants, readSweep, type SweepFlags } from "./sweep-request.ts";

/** `quorate sweep`: runs many seeds of one or more scenarios on parallel workers. */
export const sweepCommand: CommandFactory = (io, done) => {
  const sweep = createCommand(
    io,
    "sweep",
    "run scenarios with many seeds in parallel; an interrupted sweep resumes",
  )
    .argument("<scenarios...>", "names from `quorate list`, scenario or protocol files, or `all`")
    .usage("[options] <scenario>...")
    .optionsGroup("Options:")
    .option(
      "--seeds <a..b>",
      "run seeds a to b (20 means 1..20); default 1..100, or a scenario file's",
    )
    .option("--for <length>", "shorten the workload to this simulated time")
    .option("--main-only", "skip control runs, which are expected to fail")
    .addOption(systemOption())
    .option("--guided", "mutate the faults of runs that reached new coverage")
    .option(
      "--faults <which>",
      "inject faults: each, pairs, none, random, random:3 (3x as many) or a file",
    );
  return withAdvancedSearchFlags(withLoadFlags(withSearchFlags(withVaryFlags(sweep))))
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate sweep leader-election --seeds 1..4 --for 1s --jobs 1",
        output: ["…", "verdict: holds — no check failed in any of 4 runs."],
      }),
    )
    .action(async (names: readonly string[], flags: SweepFlags & SystemFlag & VaryFlags) => {
      if (await isFaultMatrix(io, names, flags))
        return done(await (await import("./fault-matrix.ts")).runMatrix(io, names, flags, sweep));
      if (names.includes("all") && flags.system !== undefined) {
        throw new UsageError("--system does not apply to all scenarios: name the ones to run");
      }
      const options = getLoadOptions(flags);
      const chosen = names.includes("all")
        ? (await loadAllScenarios(io)).map(({ name }) => name)
        : [...new Set(names)];
      const scenarios = await Promise.all(
        chosen.map((name) => findScenario(io, withSystemSuffix(name, flags), options)),
      );
      const request = readSweep(io, scenarios, flags);
      const plan = await addVariants(io, request.plan, flags);
      const summary = await runSweep(io, { ...request, plan });
      done(sweepExitCode(summary));
    });
};
