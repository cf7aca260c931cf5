import { type Command, Option } from "commander";
import { probePlacements } from "../../../scenarios/engine/placement.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { jobsHelp } from "../../options/jobs.ts";
import { reportOption } from "../../options/report-flag.ts";
import { type SdkFlag, sdkOption, sdkSetting } from "../../options/sdk-flag.ts";
import { seedHelp } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import type { Io } from "../../terminal/io.ts";
import { getOutputWidth, table } from "../../terminal/terminal.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { comparePacelc } from "./pacelc.ts";
import { type CompareFlags, readComparison } from "./request.ts";
import { compareOnce } from "./single-seed.ts";
import { compareSeeds } from "./study.ts";

const summary = "send the same requests and faults to several databases and compare them";

/** `quorate compare`: runs the same requests and faults on several databases. */
export const compareCommand: CommandFactory = (io, done) =>
  withLoadFlags(withCompareOptions(createCommand(io, "compare", summary)))
    .argument("[scenario]", "a scenario name or file; omit it to list the comparable scenarios")
    .usage("[options] [scenario]")
    .addHelpText("after", examples)
    .action(async (name: string | undefined, given: CompareFlags & SdkFlag) => {
      const set = [...sdkSetting(given), ...(given.set ?? [])];
      const flags = { ...given, set };
      const scenarioName = name ?? (flags.pacelc ? "latency-or-consistency" : undefined);
      done(
        scenarioName === undefined
          ? await showComparable(io)
          : await compareNamed(io, scenarioName, flags),
      );
    });

const withCompareOptions = (command: Command): Command =>
  command
    .option(
      "--systems <names>",
      "databases to compare, such as dynamodb,postgres; default all; NAME:LEVEL selects a consistency level",
    )
    .addOption(
      new Option(
        "--faults <which>",
        "inject faults: random, random:3 (three times as many) or a file; see docs/faults.md",
      ).conflicts("pacelc"),
    )
    .option(
      "--set <name=value>",
      "change a setting of every database that has it, or of one, such as cassandra.hintedHandoff=off; may be repeated",
      collect,
    )
    .addOption(sdkOption())
    .option("--seed <n>", seedHelp)
    .addOption(
      new Option(
        "--seeds <a..b>",
        "run seeds a to b (20 means 1..20), and report distributions and paired differences",
      ).conflicts("seed"),
    )
    .addOption(
      new Option(
        "--max-events <n>",
        "stop each run after n events, with the verdict unknown",
      ).conflicts("pacelc"),
    )
    .option("--verbose", "print every metric and the setup of each system")
    .addOption(
      new Option(
        "--pacelc",
        "show each consistency level's trade-offs during a network partition and in normal operation",
      ).conflicts(["seeds", "out"]),
    )
    .option("--jobs <n>", jobsHelp)
    .option("--json", "print only one JSON document on standard output")
    .option(
      "--out <dir>",
      "write the report to this folder; default store/compare-<scenario>/<instant>",
    )
    .addOption(
      new Option("--no-report", "do not write a report or create a folder")
        .default(true)
        .conflicts("out"),
    )
    .addOption(reportOption("pacelc"))
    .option("--no-color", "disable colors, like the NO_COLOR environment variable");

const examples = formatExamples(
  {
    command: "npx quorate compare cp-vs-ap --systems dynamodb,dynamo --seed 7",
    output: [
      "…",
      "Gave up availability (CP)",
      "  dynamodb:strong …",
      "…",
      "report: store/compare-cp-vs-ap/…",
      "…",
    ],
  },
  {
    command: "npx quorate compare hot-partition-throttling",
    output: ["quorate: hot-partition-throttling uses table features specific to dynamodb …"],
  },
);

async function compareNamed(io: Io, name: string, flags: CompareFlags): Promise<ExitCode> {
  const request = await readComparison(io, name, flags);
  const { seeds } = request;
  // Workers cannot print the probes' notes.
  probePlacements(request.scenario, request.options.maxEvents);
  if (flags.pacelc) return comparePacelc(io, request);
  return seeds === undefined ? compareOnce(io, request) : compareSeeds(io, request, seeds);
}

async function showComparable(io: Io): Promise<ExitCode> {
  const scenarios = (await readScenarioIndex(io)).filter(({ comparable }) => comparable);
  const rows = scenarios.map(({ name, question }) => [{ text: name }, { text: question }]);
  if (rows.length > 0) io.out.write(table(rows, getOutputWidth(io.out)));
  return exitCode.holds;
}
