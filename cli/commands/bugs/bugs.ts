import type { Verdict } from "../../../properties/property.ts";
import { reportOn } from "../../../scenarios/engine/bug-search/bug-report.ts";
import { reproductionOf } from "../../../scenarios/engine/bug-search/injected-bug.ts";
import { releasedReport } from "../../../scenarios/engine/bug-search/released-report.ts";
import { runReproduction } from "../../../scenarios/engine/bug-search/run-reproduction.ts";
import { tool, version } from "../../../scenarios/engine/runner/version.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { collect } from "../../options/settings.ts";
import { printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { type Paint, paintFor, widthOf } from "../../terminal/terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { bugsAsked, bugsOf, type ListedBug } from "./bug-catalogs.ts";
import { bugsTable } from "./bugs-table.ts";
import { type Canary, type NamedReport, sentenceOf, verdictOf } from "./bugs-verdict.ts";

interface Flags {
  readonly system?: string;
  readonly bug?: readonly string[];
  readonly seeds?: string;
  readonly main?: true;
  /** False: `--no-swarm`, `--no-explore`, `--no-shrink`. */
  readonly swarm: boolean;
  readonly explore: boolean;
  readonly shrink: boolean;
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

/** In a file, where the names of all bugs and checks fit beside the figures. */
const wide = 130;
const usualSeeds = 20;
const searchesEach = 3;
/** Events; some seconds. */
const shrinkBudget = 4_000_000;

/** `quorate bugs`: every injected bug against the check that must catch it. */
export const bugsCommand: CommandFile = (io, done) =>
  command(io, "bugs", "inject every known bug, and show which check catches it and how soon")
    .option("--system <name>", "only bugs of this system: dynamodb, single-copy ...")
    .option("--bug <name>", "only this one; may be repeated", collect)
    .option("--main", "only bugs of a replication protocol itself, which random faults can show")
    .option("--seeds <n>", `give one search up after so many seeds; default ${usualSeeds}`)
    .option("--no-swarm", "search in reproduction scenarios alone, not under random faults as well")
    .option("--no-explore", "do not try every order of events of a small group")
    .option("--no-shrink", "do not look for the smallest run that breaks the check")
    .option("--json", "one JSON document on standard output and nothing else")
    .option("--quiet", "the verdict alone")
    .option("--no-color", "no colours, as with NO_COLOR in the environment")
    .addHelpText(
      "after",
      examples({
        type: "npx quorate bugs --bug ack-before-quorum --no-swarm",
        get: [
          "…",
          "ack-before-quorum  1      –       …  acknowledged-is-durable",
          "canary: …",
          "verdict: holds — 1 of 1 bug was caught, and no check broke without a bug.",
        ],
      }),
    )
    .action(async (flags: Flags) => done(await showBugs(io, flags)));

async function showBugs(io: Io, flags: Flags): Promise<ExitCode> {
  const asked = await bugsAsked(flags.system, flags.bug);
  const bugs = flags.main ? asked.filter(isOfProtocol) : asked;
  if (bugs.length === 0) throw new UsageError(noneOf(flags, asked));
  const most = flags.seeds === undefined ? usualSeeds : parseSeeds(flags.seeds);
  const canaries = await canariesOf(bugs);
  const reports = canaries.every(({ caught }) => caught) ? searched(io, bugs, most, flags) : [];
  const verdict = verdictOf(canaries, reports);
  const sentence = sentenceOf(canaries, reports);
  const paint = paintFor(io.out, io, flags.color);
  if (flags.json) {
    const document = {
      tool,
      version,
      verdict,
      sentence,
      seeds: most,
      canary: canaries.find(({ caught }) => !caught) ?? canaries[0],
      canaries,
      bugs: reports.map(({ listed: { name, system, bug }, ...report }) =>
        releasedReport(name, system, bug, report),
      ),
    };
    io.out.write(`${printableJson(document, 2)}\n`);
  } else io.out.write(inWords(io, flags, { reports, canaries, most, verdict, sentence }, paint));
  return exitCode[verdict];
}

const isOfProtocol = ({ bug }: ListedBug): boolean => bug.underRandomFaults !== undefined;

const noneOf = ({ system, bug }: Flags, asked: readonly ListedBug[]): string =>
  bug === undefined
    ? `--main leaves no bug of ${system}: none of its ${asked.length} is of a replication protocol`
    : `--main leaves out ${bug.join(" and ")}: not a bug of a replication protocol itself`;

/** The first bug of each system, which its checks catch on every seed: nothing else can be believed without. */
async function canariesOf(bugs: readonly ListedBug[]): Promise<readonly Canary[]> {
  const canaries: Canary[] = [];
  for (const system of new Set(bugs.map((each) => each.system))) {
    const { name, bug } = (await bugsOf(system))[0]!;
    const caughtBy = bug.caughtBy.name;
    const { caught } = runReproduction(reproductionOf(bug, true), caughtBy, 1);
    canaries.push({ bug: name, caughtBy, caught });
  }
  return canaries;
}

function parseSeeds(text: string): number {
  const seeds = /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (seeds >= 1) return seeds;
  throw new UsageError(`--seeds is "${text}": expected a whole number from 1 to 999999`);
}

interface SearchedBug extends NamedReport {
  readonly listed: ListedBug;
}

function searched(
  io: Io,
  bugs: readonly ListedBug[],
  most: number,
  { swarm, explore, shrink, quiet }: Flags,
): readonly SearchedBug[] {
  const progress = progressOn(io, !quiet);
  const effort = { most, searches: searchesEach, shrinkBudget: shrink ? shrinkBudget : 0 };
  const options = { ...effort, randomFaults: swarm, everyOrder: explore };
  const reports = bugs.map((listed, index) => {
    progress.show(() => `${index + 1} of ${bugs.length}: ${listed.name}`);
    return { ...reportOn(listed.bug, options), bug: listed.name, listed };
  });
  progress.done();
  return reports;
}

interface Outcome {
  readonly reports: readonly NamedReport[];
  readonly canaries: readonly Canary[];
  readonly most: number;
  readonly verdict: Verdict;
  readonly sentence: string;
}

function inWords(
  io: Io,
  { quiet }: Flags,
  { reports, canaries, most, verdict, sentence }: Outcome,
  paint: Paint,
): string {
  const word = paint.verdict[verdict](paint.bold(verdict));
  const last = `verdict: ${word} — ${sentence}\n`;
  if (quiet) return last;
  const detected = canaries.map(
    ({ bug, caughtBy, caught }) =>
      `canary: ${bug} is ${caught ? "caught" : "NOT caught"} by ${caughtBy}\n`,
  );
  const width = widthOf({ columns: io.out.columns ?? wide });
  return `${bugsTable(reports, most, paint, width)}${detected.join("")}${last}`;
}
