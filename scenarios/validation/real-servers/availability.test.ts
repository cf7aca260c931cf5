/** Compares the model with the recorded failures and stale reads of real servers. */

import { readFileSync, writeFileSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import test from "ava";
import {
  chooseTolerances,
  formatMedian,
  formatRange,
  listDisagreements,
  simulateTrials,
} from "../../../scripts/real-servers/comparison.ts";
import { type FileCase, readFileCases } from "../../../scripts/real-servers/file-cases.ts";
import {
  availabilityPath,
  type Measurement,
  readMeasurements,
} from "../../../scripts/real-servers/measurements.ts";

type Row = Measurement & Pick<FileCase, "file" | "caseIndex">;
type Comparison = Awaited<ReturnType<typeof compareRow>>;

const rows = readMeasurements(availabilityPath) as readonly Row[];
const path = "docs/generated/availability.md";
const headings = { cassandra: "Cassandra", mongodb: "MongoDB", postgres: "Patroni" };
const unexplained = "Unexplained.";

/**
 * The cases that are outside the tolerance, with the reasons that the page lists below its tables.
 * To accept a new miss, write its reason there, on one line. A listed case that agrees fails too.
 */
const knownMisses: Readonly<Record<string, string>> = Object.fromEntries(
  [...readFileSync(path, "utf8").matchAll(/^- \*\*(.+?)\.\*\* (.+)$/gm)]
    .map(([, label, reason]) => [label!, reason!] as const)
    .filter(([, reason]) => reason !== unexplained),
);

async function compareRow({ name, file, caseIndex, trials }: Row) {
  // This lets the test runner handle its messages between the simulations.
  await setImmediate();
  const fileCase = (await readFileCases(JSON.stringify(file)))[caseIndex]!;
  const model = simulateTrials(fileCase);
  const compare = (metric: string): string =>
    `${formatRange(trials, metric)} / ${formatMedian(model, metric)}`;
  const format = (metric: string): string =>
    trials.some((trial) => metric in trial) ? compare(metric) : "not recorded";
  const differences = listDisagreements(trials, model, chooseTolerances(fileCase, trials));
  return {
    label: `${name}: ${fileCase.name}`,
    system: fileCase.chosen.system.name,
    cells: [trials.length, format("failed"), format("staleReads")],
    miss: differences.map((metric) => `\`${metric}\` ${compare(metric)}`).join("; "),
  };
}

function formatSection(heading: string, comparisons: readonly Comparison[]): string {
  const misses = comparisons.filter(({ miss }) => miss !== "");
  const lines = [
    `\n## ${heading}\n`,
    `${comparisons.length - misses.length} of ${comparisons.length} cases are within the tolerance.\n`,
    "| Case | Trials | Failed requests | Stale reads | Outside the tolerance |",
    "| --- | --- | --- | --- | --- |",
    ...comparisons.map(
      ({ label, cells, miss }) => `| ${[label, ...cells, miss || "nothing"].join(" | ")} |`,
    ),
    "",
    ...misses.map(({ label }) => `- **${label}.** ${knownMisses[label] ?? unexplained}`),
  ];
  return `${lines.join("\n").trimEnd()}\n`;
}

test("each recorded case has at least two trials", (t) => {
  t.deepEqual(
    rows.filter(({ trials }) => trials.length < 2),
    [],
  );
});

test("the model misses only the known cases, and the manual has the current figures [golden real-servers] [slow]", async (t) => {
  t.timeout(1_800_000);
  const comparisons: Comparison[] = [];
  for (const row of rows) comparisons.push(await compareRow(row));
  const sections = Object.entries(headings).map(([name, heading]) =>
    formatSection(
      heading,
      comparisons.filter(({ system }) => system === name),
    ),
  );
  const expected = readFileSync(path, "utf8").split("\n## ")[0] + sections.join("");
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(path, expected);
  const misses = comparisons.filter(({ miss }) => miss !== "");
  t.deepEqual(
    {
      newMisses: misses.flatMap(({ label, miss }) =>
        label in knownMisses ? [] : `${label}: ${miss}`,
      ),
      noLongerMissed: Object.keys(knownMisses).filter((known) =>
        misses.every(({ label }) => label !== known),
      ),
    },
    { newMisses: [], noLongerMissed: [] },
  );
  t.is(readFileSync(path, "utf8"), expected);
});
