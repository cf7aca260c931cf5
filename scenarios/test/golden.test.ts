/**
 * The stored fingerprints, metrics and checks of every scenario. `npm run golden` rewrites them. A
 * refactoring changes none of them, so explain every difference in the commit. Under .ci/run, seed 1
 * runs through the bundle of the packed package.
 */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import { checkAnswerLayout } from "../../cli/commands/run/answer-layout.test-helper.ts";
import { renderShortResult } from "../../cli/commands/run/sample-result.test-helper.ts";
import { memoryIo } from "../../cli/memory-io.test-helper.ts";
import { createPaint, renderParagraph } from "../../cli/terminal/terminal.ts";
import { explainVerdict } from "../../properties/outcome/expectations.ts";
import {
  describeOutcome,
  findHeadlineAnswer,
  formatHeadline,
  toneSymbols,
} from "../../properties/outcome/outcome.ts";
import { toStandardCheck } from "../../properties/results/check-aliases.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import { installedPackage } from "../../scripts/paths.js";
import { runScenario } from "../engine/run.ts";
import { type Answer, renderParts } from "../engine/runner/evaluate/answer.ts";
import { listUnknownLeadNames } from "../engine/runner/evaluate/lead.ts";
import type { Scenario } from "../engine/scenario.ts";
import { formatChecks, omitAddedChecks } from "./baselines/checks.test-helper.ts";
import { scenarioFiles, scenarioNames } from "./baselines/scenario-names.test-helper.ts";

const here = new URL("./", import.meta.url);

/** A second seed runs only if the first has fewer events than this, to limit test time. */
const fewEvents = 300_000;

/** The check omits the scenarios with more events than this: about 20, with half of all events. */
const manyEvents = 225_000;

const countEvents = (stored = ""): number =>
  stored.match(/(?<=^ {2}.+: \w+, )\d+(?= events, )/gm)?.reduce((sum, each) => sum + +each, 0) ?? 0;

/** The metrics that are stored in readable form. The fingerprint covers the rest. */
const shown = [
  "acknowledged",
  "lost",
  "longestOutage",
  "elections",
  "failovers",
  "writeLatencyP50",
  "writeLatencyP99",
  "strongReadLatencyP50",
];

async function load(
  name: string,
  packageFolder?: string,
): Promise<{ scenario: Scenario; run: typeof runScenario }> {
  if (packageFolder === undefined)
    return { scenario: (await import(scenarioFiles.get(name)!.href)).default, run: runScenario };
  const dist = `${pathToFileURL(packageFolder)}/dist`;
  return {
    scenario: (await import(`${dist}/stubs/${name}.js`)).default,
    run: (await import(`${dist}/api/index.js`)).runScenario,
  };
}

function runGolden(
  { scenario, run }: Awaited<ReturnType<typeof load>>,
  seed: number,
): { readonly text: string; readonly events: number } {
  const {
    recording: { result },
    fingerprints,
  } = run(scenario, {
    seed,
    mode: "fast",
    record: false,
  });
  // These runs are the only place where the metrics of every scenario are known.
  const unknown = seed === 1 ? listUnknownLeadNames(result) : [];
  if (unknown.length > 0) throw new Error(`unknown names in lead: ${unknown.join("; ")}`);
  const keys = result.cases.flatMap(({ measures }) => Object.keys(measures));
  const checks = result.cases.flatMap(({ properties }) => properties.map(({ name }) => name));
  const old = [...keys, ...checks].filter((name) => toStandardCheck(name) !== name);
  if (old.length > 0) throw new Error(`results have the old names ${old.join(", ")}`);
  if (seed === 1) requireShortTrueOutput(scenario, result);
  const cases = result.cases.flatMap((each, index) => {
    const { events, history, storage } = fingerprints[index]!.parts;
    return [
      caseLines(each, result.figures ?? []),
      `    hashes: events ${events}, history ${history}, storage ${storage}`,
      ...(seed === 1 ? [formatChecks(each.properties)] : []),
    ];
  });
  const head = `seed ${seed}  ${result.verdict}  ${result.fingerprint}`;
  // Store the answer once, because other seeds only change its numbers.
  const answer =
    seed === 1 && (result.cause ?? findHeadlineAnswer(result)) ? listAnswerLines(result) : [];
  return { text: [head, ...answer, ...cases, ""].join("\n"), events: result.events };
}

/** A new check would otherwise change every file. */
const checkCounts = /\d+ checks? passed.*? skipped\./;

function listAnswerLines(result: RunResult): readonly string[] {
  const outcome = describeOutcome(result);
  return [
    `  answer: ${result.sentence}`,
    `  outcome: ${toneSymbols[outcome.tone]} ${formatHeadline(outcome)}`,
    `  verdict: ${result.verdict} — ${explainVerdict(result).replace(checkCounts, "N checks passed.")}`,
  ];
}

function requireShortTrueOutput({ answer, question }: Scenario, result: RunResult): void {
  const { outcome = [], result: sentences, cause = [] } = answer as Answer;
  const parts = [...outcome, ...sentences, ...cause];
  const io = memoryIo({ directory: "/" });
  const layout = { paint: createPaint(io.out, io), width: 100, showsPrice: true };
  const shown = renderShortResult(result, {
    ...layout,
    omitsTopology: true,
  });
  const lines = (renderParagraph(question, 100) + shown).split("\n");
  const words = shown.trim().split(/\s+/).length;
  const problems = [
    renderParts(parts, result.cases).texts.length < parts.length &&
      "a part of the answer is dropped",
    result.scenario === "hot-partition" &&
      lines.filter((line) => line.includes(": throttled (")).length !== 1 &&
      "the limit is not named exactly once",
    ...checkAnswerLayout(shown, describeOutcome(result).label),
    words > 500 && `the output has ${words} words`,
    lines.some(({ length }) => length > 100) && "a line is too wide",
    result.cases.some(({ facts }) => facts!.writes.checked < facts!.writes.acknowledged) &&
      "not every acknowledged write was checked",
  ].filter(Boolean);
  if (problems.length > 0) throw new Error(problems.join("; "));
}

function caseLines(
  { name, verdict, measures, events }: CaseResult,
  figures: readonly string[],
): string {
  const numbers = [...new Set([...shown, ...figures])]
    .flatMap((key) => {
      const measure = measures[key];
      return measure === undefined ? [] : [`${key} ${measure.value} ${measure.unit}`];
    })
    .join(", ");
  return `  ${name}: ${verdict}, ${events} events, ${numbers}`;
}

function assertMatches(t: ExecutionContext, text: string, name: string, stored = ""): void {
  t.regex(text, /^seed \d+ {2}holds /);
  t.is(omitAddedChecks(text, stored), stored, `if this is intended, run "npm run golden ${name}"`);
}

for (const name of scenarioNames) {
  const file = new URL(`./golden/${name}.txt`, here);
  const readSeeds = () => (existsSync(file) ? readFileSync(file, "utf8").split(/^(?=seed )/m) : []);
  const isUpdate = process.env.UPDATE_GOLDEN === "1";
  const tier = countEvents(readSeeds()[0]) > manyEvents ? "[slow]" : "[check]";

  test.serial(`${name} matches its golden file on seed 1 ${tier} [golden ${name}]`, async (t) => {
    const loaded = await load(name, installedPackage);
    t.is(loaded.scenario.name, name);
    const { text, events } = runGolden(loaded, 1);
    t.regex(text, /^ {2}answer: \S.*\.$/m, "a scenario needs answer.result and answer.cause");
    if (isUpdate) writeFileSync(file, text + (events < fewEvents ? runGolden(loaded, 2).text : ""));
    const stored = readSeeds();
    assertMatches(t, text, name, stored[0]);
    t.deepEqual(
      stored.map((each) => each.split("  ")[1]),
      events < fewEvents ? ["holds", "holds"] : ["holds"],
    );
  });

  if (!isUpdate && readSeeds().length > 1) {
    test.serial(`${name} matches its golden file on seed 2 [slow]`, async (t) => {
      assertMatches(t, runGolden(await load(name), 2).text, name, readSeeds()[1]);
    });
  }
}

test.serial("the outcomes and verdicts of the catalog are short", (t) => {
  const texts = scenarioNames.map((name) =>
    readFileSync(new URL(`./golden/${name}.txt`, here), "utf8"),
  );
  const sortLines = (pattern: RegExp) =>
    texts.map((text) => pattern.exec(text)![1]!).sort((one, other) => one.length - other.length);
  const [outcomes, verdicts] = [sortLines(/^ {2}outcome: (.+)/m), sortLines(/^ {2}verdict: (.+)/m)];
  const middle = Math.floor(texts.length / 2);
  t.deepEqual(
    outcomes.filter(({ length }) => length > 180),
    [],
  );
  t.true(outcomes[middle]!.length <= 110, outcomes[middle]);
  t.true(verdicts[middle]!.length <= 120, verdicts[middle]);
});
