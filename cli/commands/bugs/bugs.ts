import type { Verdict } from "../../../properties/results/verdict.ts";
import { buildReproduction } from "../../../scenarios/engine/bug-search/injected-bug.ts";
import { toPublicBugReport } from "../../../scenarios/engine/bug-search/public-report.ts";
import { runReproduction } from "../../../scenarios/engine/bug-search/run-reproduction.ts";
import { tool, version } from "../../../scenarios/engine/runner/version.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { jobsHelp, type Parallelism, parseParallelism } from "../../options/jobs.ts";
import { collect } from "../../options/settings.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { watchInterruption } from "../../process/interruption.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth, type Paint, renderVerdict } from "../../terminal/terminal.ts";
import {
  type CommandFactory,
  createCommand,
  formatExamples,
  type OutputFlags,
} from "../command.ts";
import { type ListedBug, loadSystemBugs, selectBugs } from "./bug-catalogs.ts";
import { loadBugRunner } from "./bug-tasks.ts";
import { renderBugsTable } from "./bugs-table.ts";
import {
  type Canary,
  computeBugsVerdict,
  describeBugsVerdict,
  type NamedReport,
} from "./bugs-verdict.ts";

interface Flags extends OutputFlags {
  readonly system?: string;
  readonly bug?: readonly string[];
  readonly seeds?: string;
  readonly jobs?: string;
  /** Restricts the search to replication protocol bugs. */
  readonly main?: true;
  /** Set to false by `--no-swarm`, `--no-explore` and `--no-shrink`, respectively. */
  readonly swarm: boolean;
  readonly explore: boolean;
  readonly shrink: boolean;
}

/** The table width if the output is not a terminal. It fits all bug and check names. */
const defaultWidth = 130;
const defaultMaxSeeds = 20;
const searchesPerBug = 3;
/** The maximum number of events to spend on shrinking, which takes a few seconds. */
const shrinkBudget = 4_000_000;

/** `quorate bugs`: injects each known bug and verifies that the expected check catches it. */
export const bugsCommand: CommandFactory = (io, done) =>
  createCommand(
    io,
    "bugs",
    "inject every known bug, and show which check catches it and how quickly",
  )
    .option("--system <name>", "test only the bugs of this system: dynamodb, single-copy ...")
    .option("--bug <name>", "test only this bug; may be repeated", collect)
    .option("--main", "test only replication protocol bugs, which random faults can expose")
    .option("--seeds <n>", `stop each search after this many seeds; default ${defaultMaxSeeds}`)
    .option("--no-swarm", "use only the reproduction scenarios; skip the search with random faults")
    .option("--no-explore", "skip the exhaustive search of event orderings")
    .option("--no-shrink", "do not shrink failures to the smallest failing run")
    .option("--jobs <n>", jobsHelp)
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the verdict")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate bugs --bug ack-before-quorum --no-swarm",
        output: [
          "…",
          "ack-before-quorum  1      –       …  acknowledged-is-durable",
          "canary: …",
          "verdict: holds — 1 of 1 bug was caught, and no check failed without a bug.",
        ],
      }),
    )
    .action(async (flags: Flags) => done(await showBugs(io, flags)));

async function showBugs(io: Io, flags: Flags): Promise<ExitCode> {
  const selected = await selectBugs(flags.system, flags.bug);
  const bugs = flags.main ? selected.filter(isProtocolBug) : selected;
  if (bugs.length === 0) throw new UsageError(describeEmptySelection(flags, selected));
  const maxSeeds = flags.seeds === undefined ? defaultMaxSeeds : parseSeeds(flags.seeds);
  const parallelism = parseParallelism(flags.jobs);
  const canaries = await runCanaries(bugs);
  const canSearch = canaries.every(({ caught }) => caught);
  const reports = canSearch ? await searchForBugs(io, bugs, maxSeeds, parallelism, flags) : [];
  const isInterrupted = canSearch && reports.length < bugs.length;
  const result = computeBugsVerdict(canaries, reports);
  const verdict = isInterrupted && result === "holds" ? "unknown" : result;
  const interruptionPrefix = `the search was interrupted after ${reports.length} of ${counted(bugs.length, "bug")}; `;
  const sentence = `${isInterrupted ? interruptionPrefix : ""}${describeBugsVerdict(canaries, reports)}`;
  const paint = createPaint(io.out, io, flags.color);
  if (flags.json) {
    const document = {
      tool,
      version,
      verdict,
      sentence,
      ...(isInterrupted && { interrupted: true }),
      seeds: maxSeeds,
      canary: canaries.find(({ caught }) => !caught) ?? canaries[0],
      canaries,
      bugs: reports.map(({ listed: { name, system, bug }, ...report }) =>
        toPublicBugReport(name, system, bug, report),
      ),
    };
    io.out.write(`${printableJson(document, 2)}\n`);
  } else
    io.out.write(
      renderOutcome(io, flags, { reports, canaries, maxSeeds, verdict, sentence }, paint),
    );
  return exitCode[verdict];
}

const isProtocolBug = ({ bug }: ListedBug): boolean => bug.underRandomFaults !== undefined;

const describeEmptySelection = ({ system, bug }: Flags, selected: readonly ListedBug[]): string =>
  bug === undefined
    ? `--main selects no bug of ${system}: none of its ${counted(selected.length, "bug")} is a replication protocol bug`
    : `--main excludes ${bug.join(" and ")}: expected a replication protocol bug`;

/**
 * Runs each system's canary: its first bug, which the checks catch on every seed. If a canary is
 * missed, no other result can be trusted.
 */
async function runCanaries(bugs: readonly ListedBug[]): Promise<readonly Canary[]> {
  const canaries: Canary[] = [];
  for (const system of new Set(bugs.map((each) => each.system))) {
    const { name, bug } = (await loadSystemBugs(system))[0]!;
    const caughtBy = bug.caughtBy.name;
    const { caught } = runReproduction(buildReproduction(bug, true), caughtBy, 1);
    canaries.push({ bug: name, caughtBy, caught });
  }
  return canaries;
}

function parseSeeds(text: string): number {
  const seeds = /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (seeds >= 1) return seeds;
  throw new UsageError(`invalid --seeds "${text}": expected an integer from 1 to 999999`);
}

interface SearchedBug extends NamedReport {
  readonly listed: ListedBug;
}

/** Prints a miss or a false alarm at once. A signal ends the search with the reports so far. */
async function searchForBugs(
  io: Io,
  bugs: readonly ListedBug[],
  maxSeeds: number,
  parallelism: Parallelism,
  { swarm, explore, shrink, quiet, json }: Flags,
): Promise<readonly SearchedBug[]> {
  const searchLimits = {
    most: maxSeeds,
    searches: searchesPerBug,
    shrinkBudget: shrink ? shrinkBudget : 0,
  };
  const options = { ...searchLimits, randomFaults: swarm, everyOrder: explore };
  const input = { names: bugs.map(({ name }) => name), options };
  const run = await loadBugRunner(io, input);
  const interruption = watchInterruption(io);
  const tasks = { kind: "bugs", count: bugs.length, input, run, interruption } as const;
  const reports: SearchedBug[] = [];
  for await (const report of runTasks(io, parallelism, tasks)) {
    const listed = bugs[reports.length]!;
    reports.push({ ...report, bug: listed.name, listed });
    const [falseAlarm] = report.falseAlarms;
    if (!quiet && (falseAlarm !== undefined || report.reproduction.seeds === null)) {
      const problem =
        falseAlarm === undefined ? "not caught" : `${falseAlarm} fails even without the bug`;
      (json ? io.err : io.out).write(`${listed.name}: ${problem}\n`);
    }
    io.showProgress?.(`${reports.length} of ${bugs.length} done, last: ${listed.name}`);
  }
  io.showProgress?.();
  return reports;
}

interface BugSearchOutcome {
  readonly reports: readonly NamedReport[];
  readonly canaries: readonly Canary[];
  readonly maxSeeds: number;
  readonly verdict: Verdict;
  readonly sentence: string;
}

function renderOutcome(
  io: Io,
  { quiet }: Flags,
  { reports, canaries, maxSeeds, verdict, sentence }: BugSearchOutcome,
  paint: Paint,
): string {
  const verdictLine = renderVerdict(verdict, sentence, paint);
  if (quiet) return verdictLine;
  const canaryLines = canaries.map(
    ({ bug, caughtBy, caught }) =>
      `canary: ${bug} is ${caught ? "caught" : "NOT caught"} by ${caughtBy}\n`,
  );
  const width = getOutputWidth({ columns: io.out.columns ?? defaultWidth });
  return `${renderBugsTable(reports, maxSeeds, paint, width)}${canaryLines.join("")}${verdictLine}`;
}
