import { allScenarios, findScenario } from "../../catalog/catalog.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { runSweep } from "./run-sweep.ts";
import { withAdvancedSearchFlags, withSearchFlags } from "./search-flags.ts";
import { sweepExitCode } from "./summary.ts";
import { readSweep, type SweepFlags } from "./sweep-request.ts";

/** `quorate sweep`: judges many seeds of one scenario or several, on many workers. */
export const sweepCommand: CommandFile = (io, done) => {
  const sweep = command(
    io,
    "sweep",
    "run scenarios on many seeds and cores; a sweep that was stopped goes on",
  )
    .argument("<scenarios...>", "their names, as `quorate list` shows them, or `all`")
    .usage("[options] <scenario>...")
    .optionsGroup("Options:")
    .option("--seeds <a..b>", "run every seed from a to b; default 1..100")
    .option("--for <length>", "shorten the workload to this virtual length")
    .option("--main-only", "leave out the control runs, which are expected to fail")
    .option("--guided", "vary the faults of runs that reached something new")
    .option(
      "--faults <which>",
      "random, random:3 (three times as many) or a file: see docs/faults.md",
    );
  return withAdvancedSearchFlags(withLoadFlags(withSearchFlags(sweep)))
    .addHelpText(
      "after",
      examples({
        type: "npx quorate sweep leader-crash --seeds 1..4 --for 1s --jobs 1",
        get: ["…", "verdict: holds — no check failed in any of 4 runs."],
      }),
    )
    .action(async (names: readonly string[], flags: SweepFlags) => {
      const scenarios = names.includes("all")
        ? await allScenarios(io)
        : await Promise.all([...new Set(names)].map((name) => findScenario(io, name)));
      const summary = await runSweep(io, readSweep(io, scenarios, flags));
      done(sweepExitCode(summary));
    });
};
