import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { type Topic, topics } from "../../../scenarios/engine/topics.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { formatControl } from "../../terminal/control-text.ts";
import type { Io } from "../../terminal/io.ts";
import { printableJson } from "../../terminal/printable.ts";
import {
  type Cell,
  createPaint,
  getOutputWidth,
  indented,
  type Paint,
  renderColumns,
  table,
  widestCell,
} from "../../terminal/terminal.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { listClaims, renderClaimsList } from "./list-claims.ts";

interface Flags {
  readonly all?: true;
  readonly claims?: true;
  readonly json?: true;
  readonly color: boolean;
}

export const listCommand: CommandFactory = (io, done) =>
  createCommand(io, "list", "list or search the scenarios and the questions they answer")
    .argument("[words...]", "words to search for, or the name of a scenario to show in detail")
    .usage("[options] [words...]")
    .option("--all", "list every scenario or match, not only the first few")
    .option("--claims", "list every claim and the scenarios that demonstrate it")
    .option("--json", "print one JSON document instead of text")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples(
        {
          command: "npx quorate list --all",
          output: ["…", "leader-election …  How long do writes stop when a replica fails?", "…"],
        },
        {
          command: "npx quorate list GSI lag",
          output: ["…", "gsi-lag …", "…"],
        },
        {
          command: "npx quorate list hot-partition-throttling",
          output: ["hot-partition-throttling", "  question …", "…", "  cases …", "…"],
        },
        {
          command: "npx quorate list --claims",
          output: ["W   write path", "…", "F2  Losing a leader stops a …", "…"],
        },
      ),
    )
    .action(async (words: readonly string[], flags: Flags) => {
      const scenarios = await readScenarioIndex(io);
      if (flags.claims && words.length > 0) {
        throw new UsageError(
          `unexpected argument "${words[0]}": --claims lists all claims and takes no search words`,
        );
      }
      io.out.write(
        flags.claims
          ? formatClaims(io, flags, scenarios)
          : await formatScenarios(io, flags, scenarios, words),
      );
      done(exitCode.holds);
    });

function formatClaims(io: Io, flags: Flags, scenarios: readonly ListedScenario[]): string {
  if (flags.json) return `${printableJson(listClaims(scenarios), 2)}\n`;
  return renderClaimsList(scenarios, createPaint(io.out, io, flags.color), getOutputWidth(io.out));
}

const pacelcHint = "`quorate compare --pacelc` measures these trade-offs for each database.\n";

async function formatScenarios(
  io: Io,
  flags: Flags,
  scenarios: readonly ListedScenario[],
  words: readonly string[],
): Promise<string> {
  const named = scenarios.find(
    ({ name }) => words.length === 1 && name === resolveScenarioAlias(words[0]!),
  );
  let matches = named ? [named] : scenarios;
  if (!named && words.length > 0) {
    const { searchScenarios } = await import("../../catalog/scenario-search.ts");
    matches = searchScenarios(scenarios, words.join(" "));
  }
  if (matches.length === 0 && words.length > 0) {
    throw new UsageError(
      `no scenario matches "${words.join(" ")}": try a word such as index or zone, or use --all to list all ${scenarios.length}`,
    );
  }
  if (flags.json) return `${printableJson(matches, 2)}\n`;
  if (words.length === 0) return renderOverview(io, flags, matches);
  if (named) return renderDetails(io, flags, named);
  const hint = words.some((word) => /^pacelc$/i.test(word)) ? pacelcHint : "";
  return renderMatches(io, flags, matches) + hint;
}

/** Renders each scenario's name and question, grouped by topic. */
function renderOverview(io: Io, flags: Flags, scenarios: readonly ListedScenario[]): string {
  const paint = createPaint(io.out, io, flags.color);
  const core = coreScenarios.flatMap((name) => scenarios.filter((each) => each.name === name));
  const showsAll = flags.all || core.length === 0;
  const shown = showsAll ? [...new Set([...core, ...scenarios])] : core;
  const rows = ([...Object.keys(topics), null] as readonly (Topic | null)[]).flatMap((topic) => {
    const topicScenarios = shown.filter((each) => each.topic === topic);
    const lines = topicScenarios.map((each) => toRow(each, paint));
    if (topic === null || topicScenarios.length === 0) return lines;
    return [[{ text: "" }], [{ text: topics[topic], paint: paint.dim }], ...lines];
  });
  const drawnRows = renderColumns(rows, computeWidths(io, shown)).trimStart();
  const footer = `${countOf(scenarios.length, "scenario")}; \`quorate list WORD\` searches, \`quorate run NAME\` runs one`;
  const others = `\`quorate list --all\` shows the other topics: ${Object.keys(topics).slice(1, -1).join(", ")}.\n`;
  return `${drawnRows}\n${showsAll ? "" : others}${footer}\n`;
}

const maxShownMatches = 10;

function renderMatches(io: Io, flags: Flags, matches: readonly ListedScenario[]): string {
  const paint = createPaint(io.out, io, flags.color);
  const shown = flags.all ? matches : matches.slice(0, maxShownMatches);
  const rows = shown.map((each) => toRow(each, paint));
  const omitted = matches.length - shown.length;
  const others = omitted > 0 ? `--all shows ${omitted} more.\n` : "";
  const footer = `${countOf(matches.length, "scenario")}; \`quorate list NAME\` shows details, \`quorate run NAME\` runs one`;
  return `${renderColumns(rows, computeWidths(io, shown))}\n${others}${footer}\n`;
}

const toRow = ({ name, question }: ListedScenario, paint: Paint): readonly Cell[] => [
  { text: name, paint: paint.bold },
  { text: question },
];

function computeWidths(io: Io, scenarios: readonly ListedScenario[]): readonly number[] {
  const nameWidth = Math.max(...scenarios.map(({ name }) => name.length)) + 2;
  return [nameWidth, Math.max(20, getOutputWidth(io.out) - nameWidth)];
}

function renderDetails(io: Io, flags: Flags, scenario: ListedScenario): string {
  const paint = createPaint(io.out, io, flags.color);
  const { name, question, claims, cases, caseLabels, counterRuns: controlRuns, source } = scenario;
  const { controls = [] } = scenario;
  const expectedFailures = new Set(
    controlRuns.map((each) => `${caseLabels[cases.indexOf(each.case)]}: ${each.property}`),
  );
  const rows: readonly (readonly [string, string | readonly string[]])[] = [
    ["question", question],
    ["cases", caseLabels],
    ["controls", controls.map((each) => `--set ${formatControl(each)}: ${each.label}`)],
    ["claims", claims.join(", ")],
    ["expected to fail", [...expectedFailures]],
    ["source", source],
  ];
  const nonEmptyRows = rows.filter(([, value]) => value.length > 0);
  const cells = nonEmptyRows.map(([head, text]) => [{ text: head }, { text }]);
  // A table would wrap the command.
  const copy = `${"copy".padEnd(widestCell(cells, 0))}  npx quorate new scenario mine.yaml --from ${name}\n`;
  const details = table(cells, getOutputWidth(io.out) - 2) + (scenario.isFile ? copy : "");
  return `${paint.bold(name)}\n${indented(details)}\n\`quorate run ${name}\` runs it\n`;
}
