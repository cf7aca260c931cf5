/** Compares a page with the terminal's output, and a run's chart with its request counts. */

import { readFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { listUnserved } from "../../../properties/outcome/unserved-text.ts";
import type { CaseRecording, CaseResult } from "../../../properties/results/run-result.ts";
import { buildTimeline } from "../../../reports/lead/requests/request-charts.ts";
import { createCaseView } from "../../../reports/viewer/case-view.ts";
import { layOutChart } from "../../../reports/viewer/draw-chart.ts";
import { recordCases } from "./animation-oracle.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

const entities = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };

/** Returns the text that a reader sees without opening anything, apart from that of pictures. */
export const getOpenText = (page: string): string =>
  page
    .replaceAll(/<(script|style|noscript|svg|title)\b.*?<\/\1>/gs, " ")
    .replaceAll(
      /<details(?![^>]* open)[^>]*>(<summary>.*?<\/summary>)(?:(?!<details).)*?<\/details>/gs,
      "$1",
    )
    .replaceAll(/<details(?![^>]* open)[^>]*>(<summary>.*?<\/summary>).*?<\/details>/gs, "$1")
    .replaceAll(/<[^>]*>/g, " ")
    .replaceAll(/&(amp|lt|gt|quot|#39);/g, (_, name: keyof typeof entities) => entities[name])
    .replaceAll(/\s+/g, " ");

/** These lines have paths, commands, wall-clock times, or a verdict that repeats the rows. */
const otherLines =
  /^(report|results|page|took|replay|worst seed|full report|first failure|verdict|found|change with --set|This run wrote|jobs)\b.*$/gm;

const listFigures = (text: string) => text.match(/(?<![\w.,-])\d[\d,]*(\.\d+)?(?<!,)/g) ?? [];

export function* listOmissions(terminal: string, page: string) {
  const text = getOpenText(page);
  const shown = new Set(listFigures(text));
  for (const line of terminal.replaceAll(otherLines, "").split("\n")) {
    const missing = listFigures(line).filter((figure) => !shown.has(figure));
    if (missing.length > 0) yield `missing figure: ${missing.join(", ")} in "${line.trim()}"`;
    // A row of a failed expectation ends with its result.
    const [, name] = /^✖ (.+?) {2}.*\bfailed(?: [io]n .*)?$/.exec(line) ?? [];
    if (name && !text.includes(name)) yield `missing expectation: ${name}`;
  }
  if (!text.includes("Simulated: ")) yield "missing setup: the page does not say what it simulated";
}

/** A failed check has an open timeline directly below the summary, and a broken limit has none. */
export function* checkFailurePanel(
  page: string,
  cases: readonly CaseResult[],
): Generator<string, void, void> {
  const failed = cases
    .flatMap(({ properties }) => properties)
    .filter(({ verdict, expected }) => verdict === "broken" && expected === "holds")
    .filter(({ kind, isNumeric }) => !isNumeric && kind !== "figure" && kind !== "sometimes");
  const hasPanel = page.includes('id="why"');
  if (hasPanel !== failed.length > 0)
    yield `"Why it failed" is ${hasPanel ? "present" : "missing"}: ${failed.length} checks failed`;
  if (!hasPanel) return;
  const rows = [...parseHTML(page).document.querySelectorAll("#summary + #why li")];
  const texts = rows.map((row) => row.textContent ?? "");
  const times = texts.map(Number.parseFloat);
  if (times.some((time, at) => !(time >= (times[at - 1] ?? time))))
    yield "timeline: not in order of time";
  const failure = texts.find((text) => text.includes("the check fails"));
  if (failure === undefined) return yield "timeline: no failure below the summary";
  // The initial items have negative IDs, which do not match.
  for (const id of new Set(failure.match(/\br\d+\b/g)?.slice(0, 12)))
    if (!texts.some((text) => text !== failure && new RegExp(`\\b${id}\\b`).test(text)))
      yield `timeline: the failure cites ${id}, which is missing`;
}

export function* checkPage({ out, reportPath, cases }: FileRun) {
  const page = readFileSync(reportPath, "utf8");
  yield* listOmissions(out, page);
  yield* checkFailurePanel(page, cases);
}

/** Returns the number of requests under each name of the timeline's legend. */
export function countDrawnRequests(recording: CaseRecording): ReadonlyMap<string, number> {
  const view = createCaseView(recording, 1);
  const chart = buildTimeline(view);
  const rows = chart.rows.filter(({ kind }) => kind === "outcomes");
  const counts = new Map<string, number>();
  const add = (name: string, count: number) => counts.set(name, (counts.get(name) ?? 0) + count);
  const options = { width: 1_120, requests: view.allRequests };
  for (const { row } of layOutChart({ ...chart, rows }, options).rows) {
    if (row.kind === "lane") for (const { legend } of row.intervals) add(legend!, 1);
    for (const { name, times, values } of row.kind === "series" ? row.series : [])
      for (const [bin, rate] of values.entries())
        if (rate) add(name, Math.round((rate * (times[bin + 1]! - times[bin]!)) / 1e6));
  }
  return counts;
}

export async function* checkCharts(run: FileRun): AsyncGenerator<string, void, void> {
  for (const recording of await recordCases(run)) yield* checkChart(recording);
}

export function* checkChart(recording: CaseRecording) {
  const { requests } = recording.result.facts!;
  const drawn = countDrawnRequests(recording);
  const total = [...drawn.values()].reduce((sum, each) => sum + each, 0);
  if (total !== (requests?.total ?? 0)) yield `total: ${total} of ${requests?.total} are drawn`;
  for (const { word, count } of listUnserved(requests))
    if (drawn.get(word) !== count) yield `${word}: ${drawn.get(word)} of ${count} are drawn`;
}
