import type {
  ComparedSystem,
  ComparisonOverSeeds,
  Interval,
  SystemOverSeeds,
} from "../../../properties/comparison-result.ts";
import type { Verdict } from "../../../properties/property.ts";
import { checkNames } from "../../../reports/comparison/check-names.ts";
import {
  differenceText,
  figureNames,
  figureText,
} from "../../../reports/comparison/figure-names.ts";
import { type Cell, drawn, type Paint, shape, widest } from "../../terminal/terminal.ts";

type Rows = readonly (readonly Cell[])[];

/** A row for each figure that somebody has, a column for each system: as many side by side as fit. */
export const comparisonTable = (
  systems: readonly ComparedSystem[],
  paint: Paint,
  width: number,
): string =>
  inBlocks(
    [
      headOf(systems, paint),
      [
        { text: "linearizable" },
        ...systems.map((system) => verdictCell(system.linearizable.verdict, paint)),
      ],
      ...checkRows(systems, paint),
      ...figureRows(systems, ({ figures }, name) => {
        const measure = figures[name];
        return measure && figureText(measure);
      }),
    ],
    width,
  );

/** The same of many seeds: means, with their intervals. */
export const seedsTable = ({ systems }: ComparisonOverSeeds, paint: Paint, width: number): string =>
  inBlocks(
    [
      headOf(systems, paint),
      [
        { text: "linearizable" },
        ...systems.map(({ linearizable }) => ({ text: onSeeds(linearizable) })),
      ],
      ...figureRows(systems, ({ figures }, name) =>
        intervalText(figures[name], (value, unit) => figureText({ value, unit })),
      ),
    ],
    width,
  );

/** How the others differ from the first, seed by seed. */
export const differencesTable = (
  systems: readonly SystemOverSeeds[],
  paint: Paint,
  width: number,
): string =>
  inBlocks(
    [
      headOf(systems, paint),
      ...figureRows(systems, ({ differences = {} }, name) =>
        intervalText(differences[name], differenceText),
      ),
    ],
    width,
  );

const headOf = (systems: readonly { readonly name: string }[], paint: Paint): readonly Cell[] => [
  { text: "" },
  ...systems.map(({ name }) => ({ text: inLines(name), paint: paint.bold })),
];

/** "mongodb:w:1+local" in three lines, so that more columns fit beside one another. */
export function inLines(name: string): readonly string[] {
  const [system = "", level] = name.split(/:(.*)/s);
  return level === undefined ? [system] : [system, ...level.split(/(?<=\+)/)];
}

/** What a system does not have is a dash, never 0; what nobody has is left out. */
const figureRows = <System>(
  systems: readonly System[],
  textOf: (system: System, name: string) => string | undefined,
): Rows =>
  Object.entries(figureNames).flatMap(([name, words]) => {
    const texts = systems.map((system) => textOf(system, name));
    if (texts.every((text) => text === undefined)) return [];
    return [[{ text: words }, ...texts.map((text = "–") => ({ text }))]];
  });

/** What the scenario expects of clients' histories, by its names. */
const checkRows = (systems: readonly ComparedSystem[], paint: Paint): Rows =>
  checkNames(systems).map((name) => [
    { text: name.replaceAll("-", " ") },
    ...systems.map(({ checks }): Cell => {
      const check = checks.find((each) => each.name === name);
      return check === undefined ? { text: "–" } : verdictCell(check.verdict, paint);
    }),
  ]);

const verdictCell = (verdict: Verdict, paint: Paint): Cell => ({
  text: `${shape[verdict]} ${wordOf[verdict]}`,
  paint: paint.verdict[verdict],
});

const wordOf: Readonly<Record<Verdict, string>> = {
  holds: "yes",
  broken: "no",
  unknown: "unknown",
};

const onSeeds = ({ holds, broken, unknown }: Readonly<Record<Verdict, number>>): string =>
  `on ${holds} of ${holds + broken + unknown} seeds`;

function intervalText(
  interval: Interval | undefined,
  textOf: (value: number, unit: string) => string,
): string | undefined {
  if (interval === undefined) return undefined;
  const { mean, low, high, unit } = interval;
  if (low === undefined || high === undefined || low === high) return textOf(mean, unit);
  return `${textOf(mean, unit)} (${textOf(low, unit)} to ${textOf(high, unit)})`;
}

/** Columns that do not fit beside the others stand below them, with the names of the rows again. */
function inBlocks(rows: Rows, width: number): string {
  const first = widest(rows, 0) + 2;
  const columns = rows[0]!.length;
  const blocks: string[] = [];
  for (let from = 1; from < columns; ) {
    const widths = [first];
    let used = first;
    let until = from;
    while (until < columns) {
      const needed = widest(rows, until) + 2;
      if (until > from && used + needed > width) break;
      widths.push(needed);
      used += needed;
      until += 1;
    }
    const [start, end] = [from, until];
    blocks.push(
      drawn(
        rows.map((row) => [row[0]!, ...row.slice(start, end)]),
        widths,
      ),
    );
    from = until;
  }
  return blocks.join("\n");
}
