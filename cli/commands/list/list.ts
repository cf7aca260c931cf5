import { countOf } from "../../../properties/number-text.ts";
import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import { claims as allClaims } from "../../../scenarios/catalog/claims.ts";
import { type Topic, topics } from "../../../scenarios/catalog/topics.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { listedScenarios } from "../../catalog/scenario-index.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { printableJson } from "../../terminal/printable.ts";
import { type Cell, drawn, indented, paintFor, table, widthOf } from "../../terminal/terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { claimsList, listedClaims } from "./list-claims.ts";
import { speaksOf } from "./search-words.ts";

interface Flags {
  readonly claims?: true;
  readonly json?: true;
  readonly color: boolean;
}

/** `quorate list`: every scenario with the question it answers, or all about a few of them. */
export const listCommand: CommandFile = (io, done) =>
  command(io, "list", "show every scenario and the question it answers")
    .argument("[words...]", "show all about the scenarios that have these words")
    .usage("[options] [words...]")
    .option("--claims", "show every claim and the scenarios that show it")
    .option("--json", "one JSON document in place of the text")
    .option("--no-color", "no colours, as with NO_COLOR in the environment")
    .addHelpText(
      "after",
      examples(
        {
          type: "npx quorate list",
          get: ["…", "leader-crash …  The leader's machine dies: who takes over, when, …", "…"],
        },
        {
          type: "npx quorate list GSI lag",
          get: ["…", "index-lag", "  question …", "…"],
        },
        {
          type: "npx quorate list hot partition",
          get: ["…", "hot-partition", "  question …", "…", "  cases …", "…"],
        },
        {
          type: "npx quorate list --claims",
          get: ["W   write path", "…", "F2  A lost leader …", "…"],
        },
      ),
    )
    .action(async (words: readonly string[], flags: Flags) => {
      const scenarios = await listedScenarios(io);
      if (flags.claims && words.length > 0) {
        throw new UsageError(`--claims lists all claims: expected no "${words[0]}" beside it`);
      }
      io.out.write(
        flags.claims ? claimsAs(io, flags, scenarios) : scenariosAs(io, flags, scenarios, words),
      );
      done(exitCode.holds);
    });

function claimsAs(io: Io, flags: Flags, scenarios: readonly ListedScenario[]): string {
  if (flags.json) return `${printableJson(listedClaims(scenarios), 2)}\n`;
  return claimsList(scenarios, paintFor(io.out, io, flags.color), widthOf(io.out));
}

function scenariosAs(
  io: Io,
  flags: Flags,
  scenarios: readonly ListedScenario[],
  words: readonly string[],
): string {
  const found = about(scenarios, words);
  if (flags.json) return `${printableJson(found, 2)}\n`;
  return words.length === 0 ? questions(io, flags, found) : inFull(io, flags, found);
}

/** Those that speak of every word, or of all of them as one term; a whole name stands for itself. */
function about(
  scenarios: readonly ListedScenario[],
  words: readonly string[],
): readonly ListedScenario[] {
  const named = scenarios.filter(
    ({ name }) => words.length === 1 && name === resolveScenarioAlias(words[0]!),
  );
  if (named.length > 0) return named;
  const found = scenarios.filter((scenario) => {
    const text = textOf(scenario);
    return words.every((word) => speaksOf(text, word)) || speaksOf(text, words.join(" "));
  });
  if (found.length > 0) return found;
  throw new UsageError(
    `no scenario has "${words.join(" ")}": expected words such as index or zone, or none to see all ${scenarios.length}`,
  );
}

const textOf = ({ name, topic, question, claims, cases }: ListedScenario): string =>
  [
    name,
    topic === null ? "" : topics[topic],
    question,
    ...claims.flatMap((id) => [id, allClaims[id] ?? ""]),
    ...cases,
  ].join("\n");

/** A line or two each, under what they are about: what there is to choose from. */
function questions(io: Io, flags: Flags, scenarios: readonly ListedScenario[]): string {
  const paint = paintFor(io.out, io, flags.color);
  const rows = ([...Object.keys(topics), null] as readonly (Topic | null)[]).flatMap((topic) => {
    const under = scenarios.filter((each) => each.topic === topic);
    const lines: readonly (readonly Cell[])[] = under.map(({ name, question }) => [
      { text: name, paint: paint.bold },
      { text: question },
    ]);
    if (topic === null || under.length === 0) return lines;
    return [[{ text: "" }], [{ text: topics[topic], paint: paint.dim }], ...lines];
  });
  const first = Math.max(...scenarios.map(({ name }) => name.length)) + 2;
  const drawnRows = drawn(rows, [first, Math.max(20, widthOf(io.out) - first)]).trimStart();
  const more = `${countOf(scenarios.length, "scenario")}; \`quorate list WORD\` says more of some, \`quorate run NAME\` runs one`;
  return `${drawnRows}\n${table([[{ text: more }]], widthOf(io.out))}`;
}

function inFull(io: Io, flags: Flags, scenarios: readonly ListedScenario[]): string {
  const paint = paintFor(io.out, io, flags.color);
  const blocks = scenarios.map((scenario) => {
    const { name, question, claims, cases, counterRuns, source } = scenario;
    const broken = new Set(counterRuns.map((each) => `${each.case}: ${each.property}`));
    const rows: readonly (readonly [string, string | readonly string[]])[] = [
      ["question", question],
      ["cases", cases],
      ["claims", claims.join(", ")],
      ["must break", [...broken]],
      ["source", source],
    ];
    const said = rows.filter(([, value]) => value.length > 0);
    const cells = said.map(([head, text]) => [{ text: head }, { text }]);
    return `${paint.bold(name)}\n${indented(table(cells, widthOf(io.out) - 2))}`;
  });
  return `${blocks.join("\n")}\n\`quorate run ${scenarios[0]!.name}\` runs ${scenarios.length === 1 ? "it" : "the first"}\n`;
}
