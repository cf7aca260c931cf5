/** `compare` and a study report the facts, cells, labels and verdicts of the file's ordinary run. */

import { isDeepStrictEqual } from "node:util";
import { relateToFaults } from "../../../properties/facts/incident-periods.ts";
import { omitSmallSamples } from "../../../properties/facts/small-samples.ts";
import { createRunScorecard } from "../../../properties/outcome/run-scorecard.ts";
import type { Scorecard } from "../../../properties/outcome/scorecard.ts";
import type { ComparedSystem } from "../../../properties/results/comparison.ts";
import type { StudyPoint } from "../../../properties/results/study-result.ts";
import { createScorecard } from "../../../reports/comparison/scorecard.ts";
import type { SeedLine } from "../../formats/seed-line.ts";
import type { CaseRun, Complaints, FileRun } from "./file-run.test-helper.ts";

export async function* checkSameVerdict(run: FileRun): Complaints {
  yield* checkComparison(run);
  yield* checkSamples(run);
}

function* listDifferences(subject: string, actual: object = {}, expected: object = {}) {
  const [found, wanted] = JSON.parse(JSON.stringify([actual, expected]));
  for (const key of Object.keys({ ...found, ...wanted }))
    if (!isDeepStrictEqual(found[key], wanted[key]))
      yield `${subject} ${key}: ${JSON.stringify(found[key])}, but ${JSON.stringify(wanted[key])} in run`;
}

/** Returns the facts of one run, before `run` has tested the causes by runs with other fingerprints. */
const getOwnFacts = ({ facts, faults }: CaseRun) => ({
  ...facts,
  incidents: facts.incidents?.map(({ cause: { test: _, ...cause }, ...each }) =>
    relateToFaults({ ...each, cause }, faults),
  ),
});

function createDefaultScorecard(result: FileRun["result"]): Scorecard {
  const { metrics: _, ...lead } = result.lead ?? {};
  return createRunScorecard({ ...result, lead });
}

const readLabel = ({ rows }: Scorecard, index: number) =>
  / \((CP|AP|neither)( CP nor AP)?\)$/.exec(rows[index]!.name)?.[1];

/** An asterisk refers to a control run. */
const readCells = ({ columns, rows }: Scorecard, index: number, headings: readonly string[]) =>
  Object.fromEntries(
    headings.map((heading) => {
      const { tone, text, brief } = rows[index]!.cells[columns.indexOf(heading)] ?? {};
      return [heading, [tone, text, brief].join("; ").replaceAll("*", "")];
    }),
  );

/** The figures beside a side's strip count only the time of the network partition. */
function* checkStrips({ course }: ComparedSystem, { facts }: CaseRun) {
  for (const { name, windows, totals } of course) {
    const drawn = { sent: 0, unserved: 0, late: 0 };
    for (const { asked, fresh, stale, late = 0 } of windows) {
      drawn.sent += asked;
      drawn.unserved += asked - fresh - stale - late;
      drawn.late += late;
    }
    const isWhole = drawn.sent === totals!.sent;
    for (const key of ["sent", "unserved", "late"] as const)
      if (isWhole ? drawn[key] !== totals![key] : drawn[key] < totals![key])
        yield `strip: ${name} draws ${drawn[key]} ${key}, beside ${totals![key]}`;
    // On a side, a request that outlasts the network partition is unserved even if it succeeds later.
    const isSide = name !== "writes" && name !== "reads";
    if (!isSide && drawn.unserved > facts.requests!.total - facts.requests!.served)
      yield `strip: ${name} draws ${drawn.unserved} unserved requests, more than the run has`;
  }
}

async function* checkComparison({
  code: runCode,
  seed,
  result,
  cases,
  store,
  compare,
}: FileRun): Complaints {
  const { code, err, read } = await store("compare", "--seed", `${seed}`);
  if (code !== runCode) return yield `exit code ${code}: ${runCode} in run ${err}`;
  const [, json] = /id="results">(.*?)<\/script>/s.exec(read("report.html"))!;
  const [embedded, stored] = [json!, read("results.json")].map((it) => JSON.parse(it).systems);
  yield* listDifferences("embedded", embedded, stored);
  const comparison = await compare();
  const scorecards = [createScorecard(comparison), createDefaultScorecard(result)];
  // The last column has the comparison's deadline.
  const headings = scorecards[0]!.columns.slice(0, -1);
  for (const [index, own] of cases.entries()) {
    const column = comparison.systems[index]!;
    if (column.fingerprint !== own.fingerprint) return yield `another fingerprint: ${column.name}`;
    for (const [name, { value }] of Object.entries(column.figures)) {
      const metric = own.measures[name] ?? own.measures[name.replace("RolledBack", "ThrownAway")];
      if (value !== metric?.value) yield `${name}: ${value} in compare, ${metric?.value} in run`;
    }
    yield* checkStrips(column, own);
    const [compared, ordinary] = [column.result!.facts, getOwnFacts(own)].map((facts, command) => ({
      ...facts,
      ...readCells(scorecards[command]!, index, headings),
      label: readLabel(scorecards[command]!, index),
    }));
    yield* listDifferences("compared", compared, ordinary);
    const shown = createRunScorecard(result);
    const shared = shown.columns.filter((heading) => headings.includes(heading));
    yield* listDifferences(
      "chosen",
      readCells(shown, index, shared),
      readCells(scorecards[1]!, index, shared),
    );
    for (const check of [...column.checks, ...column.result!.properties]) {
      const { verdict, notGuaranteed } =
        own.properties.find(({ name }) => name === check.name) ?? check;
      if (verdict !== check.verdict || notGuaranteed !== check.notGuaranteed)
        yield `${check.name}: ${check.verdict} (${check.notGuaranteed}) in compare, ${verdict} (${notGuaranteed}) in run`;
    }
    if (column.linearizable.verdict !== own.facts.linearizability?.verdict)
      yield `linearizability: ${column.linearizable.verdict} only in compare`;
  }
}

async function* checkSamples({ seed, result, cases, store }: FileRun): Complaints {
  const { code, out, err, read } = await store(
    "sweep",
    "--seeds",
    `${seed}..${seed}`,
    "--json",
    "--no-shrink",
  );
  if (code > 2) return yield `exit code ${code}: ${err}`;
  const { samples, broken }: SeedLine = JSON.parse(read("results.jsonl").split("\n")[1]!);
  const points: readonly StudyPoint[] = JSON.parse(out).points;
  for (const [index, own] of cases.entries()) {
    const { facts, fingerprint } = samples![index]!;
    const [label] = Object.keys(points[index]!.capLabels ?? {});
    // A study gives a percentage where a run gives "5 of 29".
    const scorecard = createDefaultScorecard({
      ...result,
      cases: result.cases.map(omitSmallSamples),
    });
    for (const { heading, median } of points[index]!.cells ?? []) {
      const cell = scorecard.rows[index]!.cells[scorecard.columns.indexOf(heading)];
      if (cell && cell.text !== median.text)
        yield `studied ${heading}: ${median.text}, but ${cell.text} in run`;
    }
    if (own.facts.requests && !scorecard.rows[index]!.absence && !points[index]!.cells?.length)
      yield "a study has no cells";
    const failed = own.properties.filter(
      (it) => it.verdict === "broken" && it.expected === "holds",
    );
    yield* listDifferences(
      "studied",
      {
        ...facts,
        fingerprint,
        label,
        failed: broken.flatMap((it) => (it.case === own.name ? it.property : [])),
      },
      {
        ...getOwnFacts(own),
        fingerprint: own.fingerprint,
        label: readLabel(createDefaultScorecard(result), index),
        failed: failed.map(({ name }) => name),
      },
    );
  }
}
