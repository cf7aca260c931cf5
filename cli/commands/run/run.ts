import { type Command, Option } from "commander";
import { findScenario } from "../../catalog/catalog.ts";
import { loadAllScenarios } from "../../catalog/catalog-files.ts";
import { withSystemSuffix } from "../../catalog/system-suffix.ts";
import { isCodeFile } from "../../catalog/user-scenario/path.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { maxCostOption, maxThrottledOption } from "../../options/capacity-targets.ts";
import { jobsHelp } from "../../options/jobs.ts";
import { rejectUnknownMetrics } from "../../options/metric-names.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { reportOption } from "../../options/report-flag.ts";
import { sdkOption } from "../../options/sdk-flag.ts";
import { seedHelp } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { systemOption } from "../../options/system-flag.ts";
import { isFaultMatrix, isStudy, withVaryFlags } from "../../options/vary.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { choosePage } from "../../run-store/single-page.ts";
import { type Io, withoutOutput } from "../../terminal/io.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { runCampaign } from "./campaign.ts";
import { chooseOverviewFiles, runOverview } from "./overview.ts";
import { runClaims } from "./run-claims.ts";
import { runOnce } from "./run-once.ts";
import { type RunFlags, type RunRequest, readRequest, startForWorkload } from "./run-request.ts";
import { readShrunkRequests } from "./shrunk-request.ts";
import { chooseFolderFor } from "./store-run.ts";

/** `quorate run`: runs a scenario with one seed or a range of seeds, and checks the results. */
export const runCommand: CommandFactory = (io, done) =>
  withRunOptions(createCommand(io, "run", "run a scenario, check it and write a report"))
    .argument("[scenarios...]", "names from `quorate list`, scenario files, or shrunk files")
    .usage("[options] <scenario>...")
    .addHelpText("after", examples)
    .action(async (names: readonly string[], parsed: ParsedFlags, command: Command) => {
      const flags = resolveAliases(parsed);
      done(
        flags.claims === undefined
          ? await runNamed(io, [...new Set(names)], flags, command)
          : await runSelectedClaims(io, names[0], flags),
      );
    });

/** The help lists the options in this order. */
const withRunOptions = (command: Command): Command =>
  withAdvancedOptions(withLoadFlags(withCapacityOptions(withVaryFlags(withMainOptions(command)))));

const withMainOptions = (command: Command): Command =>
  command
    .optionsGroup("Options:")
    .option("--seed <n>", seedHelp)
    .addOption(
      new Option(
        "--seeds <a..b>",
        "run seeds a to b (20 means 1..20), and show the distributions",
      ).conflicts(["seed", "traceAll", "checkDeterminism"]),
    )
    .addOption(
      new Option(
        "--claims <ids>",
        "run all scenarios that test these claims, such as W2,F or all (`quorate list --claims`)",
      )
        .argParser(collect)
        .conflicts(["workload", "checkDeterminism", "traceAll"]),
    )
    .option(
      "--set <name=value>",
      "change a setting, such as leaderLease=4s; may be repeated",
      collect,
    )
    .option("--bug <name>", "enable an injected bug; same as --set bug=<name>")
    .addOption(systemOption().conflicts("claims"))
    .addOption(sdkOption())
    .option("--json", "print only one JSON document on standard output")
    .addOption(
      new Option("--no-report", "do not write a report or create a folder")
        .default(true)
        .conflicts(["out", "traceAll"]),
    )
    .addOption(reportOption("reportOnly", "traceAll", "claims"))
    .option(
      "--out <dir>",
      "write the run to this folder; default store/<scenario>/<instant> (none for --claims)",
    )
    .option("--quiet", "print only the verdict")
    .addOption(
      new Option(
        "--metrics <names>",
        "print these metrics above the verdict, such as writeLatencyP99 (--verbose shows all)",
      )
        .argParser(splitOnCommas)
        .conflicts("claims"),
    );

const withCapacityOptions = (command: Command): Command =>
  command
    .addOption(
      new Option(
        "--bill",
        "show the workload's cost for this run and per month, in both capacity modes",
      ).conflicts(["seeds", "claims"]),
    )
    .addOption(maxThrottledOption().conflicts("claims"))
    .addOption(maxCostOption().conflicts("claims"))
    .addOption(
      new Option(
        "--advise",
        "also recommend a configuration of the table, as quorate advise does",
      ).conflicts(["seeds", "claims"]),
    )
    .addOption(
      new Option(
        "--prices <file>",
        "a file with a Region's prices for --bill; default us-east-1",
      ).conflicts(["seeds", "claims"]),
    );

const withAdvancedOptions = (command: Command): Command =>
  command
    .optionsGroup("Advanced options:")
    .option("--workload <file>", "replay a recorded request log, or preset:<name>")
    .option("--scale <x>", "replay the log x times as fast; default 1")
    .addOption(
      new Option(
        "--scenario <file>",
        "for a shrunk file: your copy of its code or scenario file",
      ).conflicts("claims"),
    )
    .addOption(
      new Option(
        "--faults <which>",
        "inject faults: each, pairs, none, random, random:3 (3x as many) or a file",
      ).conflicts("claims"),
    )
    .addOption(new Option("--weather <x>", "the same as --faults random:<x>").conflicts("claims"))
    .addOption(
      new Option(
        "--pct <n>",
        "schedule machines by random priorities that change n - 1 times; checks only invariants",
      ).conflicts("claims"),
    )
    .addOption(
      new Option(
        "--for <length>",
        "end the workload after this simulated time, such as 5s; skips checks that need a full run",
      ).conflicts(["claims", "workload"]),
    )
    .addOption(
      new Option("--main-only", "skip control runs, which are expected to fail").conflicts(
        "claims",
      ),
    )
    .option("--check", "run every event twice, to find handlers with hidden state; slow")
    .option("--check-determinism", "run twice and compare every event")
    .option("--jobs <n>", jobsHelp)
    .option("--max-events <n>", "stop after this many events, with the verdict unknown")
    .addOption(
      new Option(
        "--report-only",
        "write only the report, results and config, without the history and trace",
      ).conflicts(["report", "seeds", "traceAll"]),
    )
    .option("--no-shrink", "do not shrink a failure to the smallest failing run for the report")
    .option("--trace-all", "write every event to trace.jsonl, with no size limit")
    .option("--verbose", "show every setting, check and metric, not only the most important")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable");

const examples = formatExamples(
  {
    command: "npx quorate run leader-election --seed 7",
    output: [
      "…",
      "report  store/leader-election/…/report.html",
      "outcome: ▲ A leader's crash left writes unavailable for …",
      "verdict: holds — …",
      "replay: npx quorate run leader-election --seed 7",
    ],
  },
  {
    command: "npx quorate run leader-election gsi-lag --seed 7",
    output: ["…", "report  store/overview/…/overview.html", "…"],
  },
  {
    command: "npx quorate run leader-election --seeds 1..3",
    output: ["…", "verdict: holds — no check failed on any of 3 seeds."],
  },
  {
    command: "npx quorate run leader-election --seed 7 --set lease=4s --quiet",
    output: [
      "outcome: ▲ A leader's crash left writes unavailable for 3.92 s…",
      "verdict: holds — With lease=4s: …",
    ],
  },
  {
    command: "npx quorate run --claims F1,F3 --quiet",
    output: ["verdict: holds — 2 of 2 claims demonstrated…"],
  },
  {
    command: "npx quorate run leader-election --set leaderLeese=4s",
    output: ['quorate: unknown setting "leaderLeese": did you mean leaderLease?'],
  },
);

interface ParsedFlags extends RunFlags {
  readonly bug?: string;
}

const resolveAliases = ({ bug, ...flags }: ParsedFlags): RunFlags => ({
  ...flags,
  ...(bug !== undefined && { set: [...(flags.set ?? []), `bug=${bug}`] }),
});

async function runNamed(
  io: Io,
  names: readonly string[],
  flags: RunFlags,
  command: Command,
): Promise<ExitCode> {
  choosePage(io, flags);
  // Only a run can show which metrics a user's code defines.
  if (!names.some(isCodeFile) && !isCodeFile(flags.scenario ?? ""))
    rejectUnknownMetrics(flags.metrics, []);
  const shrunk = await readShrunkRequests(io, names, flags, command);
  const scenarioNames = names.filter((name) => !shrunk.has(name));
  if (await isFaultMatrix(io, scenarioNames, flags))
    return (await import("../sweep/fault-matrix.ts")).runMatrix(io, names, flags, command);
  const options = getLoadOptions(flags);
  const { baseline, ...otherFlags } = flags;
  const requests: RunRequest[] = [];
  let drawn: number | undefined;
  const withOneSeed = { ...io, drawSeed: () => (drawn ??= io.drawSeed()) };
  for (const name of names) {
    if (shrunk.has(name)) {
      requests.push(shrunk.get(name)!);
      continue;
    }
    const scenario = await findScenario(io, withSystemSuffix(name, flags), options);
    try {
      const runsFileSeeds = baseline !== undefined || isStudy(scenario, otherFlags);
      const request = readRequest(withOneSeed, scenario, flags, { runsFileSeeds });
      requests.push(await startForWorkload(io, request));
    } catch (error) {
      // The earlier scenarios have accepted the same options.
      if (requests.length === 0 || !(error instanceof UsageError)) throw error;
      throw new UsageError(
        `every scenario gets the same options, and in ${name}: ${error.message}`,
      );
    }
  }
  const [request, ...others] = requests;
  if (request === undefined) throw new UsageError(`run requires a scenario or --claims: ${usage}`);
  const scenarios = requests.map(({ scenario }) => scenario);
  const study = scenarios.find((each) => !shrunk.has(each.name) && isStudy(each, otherFlags));
  const isVaried = study !== undefined;
  if (isVaried && shrunk.size > 0)
    throw new UsageError(`${study.name} is a study, so run it separately from shrunk files`);
  const runEach = async () =>
    others.length > 0
      ? runOverview(io, requests)
      : exitCode[(await runOnce(io, request)).result.verdict];
  if (!(request.seeds || isVaried || baseline)) return runEach();
  const rejectFlags = (pattern: RegExp, reason: string): void => {
    const flag = command.options.find(
      (it) => pattern.test(it.name()) && it.attributeName() in flags,
    );
    if (flag !== undefined) throw new UsageError(`${flag.long} applies to ${reason}`);
  };
  rejectFlags(singleRunFlags, "a single run (--seed), not to --seeds, varied values or a baseline");
  if (others.length > 0) rejectFlags(/^(workload|check)$/, "a study of only one scenario");
  const seeds = chooseSeeds(request);
  if (request.seeds || isVaried || flags.seed === undefined || flags.json)
    return runCampaign(io, request, seeds, scenarios);
  // A baseline on one seed gets an ordinary report. Programs still find the files of its study.
  if (flags.out !== undefined) {
    // The run's folders are checked before the study starts. The run itself prints their notes.
    const silent = { ...io, err: { ...io.err, write() {} } };
    if (others.length > 0) chooseOverviewFiles(silent, requests);
    else chooseFolderFor(silent, request);
  }
  const studyFlags = flags.page ? { ...flags, report: false, page: undefined } : flags;
  const studyRequest = { ...request, flags: studyFlags };
  const code = await runCampaign(withoutOutput(io), studyRequest, seeds, scenarios);
  return (await runEach()) || code;
}

function chooseSeeds({ scenario, seeds, flags, parameters: { seed } }: RunRequest): SeedRange {
  if (flags.seed !== undefined) return { first: seed, last: seed };
  const { first, count } = scenario.file?.hasSeeds ? scenario.seeds : { first: 1, count: 20 };
  return seeds ?? { first, last: first + count - 1 };
}

const singleRunFlags =
  /^(trace-all|check-determinism|report-only|bill|prices|advise|max-throttled|max-cost)$/;

async function runSelectedClaims(
  io: Io,
  name: string | undefined,
  flags: RunFlags,
): Promise<ExitCode> {
  if (flags.seeds !== undefined && flags.out !== undefined)
    throw new UsageError("with --claims, --out stores one seed, so it cannot be used with --seeds");
  if (name === undefined) return runClaims(io, await loadAllScenarios(io), flags);
  throw new UsageError(`unexpected scenario "${name}": --claims selects the scenarios itself`);
}

const splitOnCommas = (names: string): readonly string[] =>
  names.split(",").map((name) => name.trim());

const usage = "expected `quorate run [options] <scenario>`";
