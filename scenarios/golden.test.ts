/**
 * The stored fingerprints, metrics and checks of every scenario. `npm run golden` rewrites them. A
 * refactoring changes none of them, so explain every difference in the commit.
 */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import type { CaseResult } from "../properties/result.ts";
import { formatChecks, omitAddedChecks } from "./baselines/checks.test-helper.ts";
import { scenarioFiles, scenarioNames } from "./baselines/scenario-names.test-helper.ts";
import { runScenario } from "./engine/run.ts";
import { listUnknownLeadNames } from "./engine/runner/lead.ts";
import type { Scenario } from "./engine/scenario.ts";

const here = new URL("./", import.meta.url);

/** A second seed runs only if the first has fewer events than this, to limit test time. */
const fewEvents = 300_000;

/** The metrics that are stored in readable form. The fingerprint covers the rest. */
const shown = [
  "acknowledged",
  "lost",
  "longestOutage",
  "elections",
  "writeLatencyP50",
  "writeLatencyP99",
  "strongReadLatencyP50",
];

function golden(scenario: Scenario): string {
  const first = goldenOf(scenario, 1);
  return first.events < fewEvents ? `${first.text}\n${goldenOf(scenario, 2).text}` : first.text;
}

function goldenOf(
  scenario: Scenario,
  seed: number,
): { readonly text: string; readonly events: number } {
  const {
    recording: { result },
    fingerprints,
  } = runScenario(scenario, {
    seed,
    changes: {},
    mode: "fast",
    record: false,
  });
  // These runs are the only place where the metrics of every scenario are known.
  const unknown = seed === 1 ? listUnknownLeadNames(result) : [];
  if (unknown.length > 0) throw new Error(`unknown names in lead: ${unknown.join("; ")}`);
  const cases = result.cases.flatMap((each, index) => {
    const { events, history, storage } = fingerprints[index]!.parts;
    return [
      caseLines(each, figuresOf(scenario)),
      `    hashes: events ${events}, history ${history}, storage ${storage}`,
      ...(seed === 1 ? [formatChecks(each.properties)] : []),
    ];
  });
  const head = `seed ${seed}  ${result.verdict}  ${result.fingerprint}`;
  // Store the answer once, because other seeds only change its numbers.
  const answer = seed === 1 && result.cause !== undefined ? [`  answer: ${result.sentence}`] : [];
  return { text: [head, ...answer, ...cases].join("\n"), events: result.events };
}

const figuresOf = ({ figures = {} }: Scenario): readonly string[] => Object.values(figures).flat();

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

/** About one CPU second. */
const maxQuickEvents = 100_000;

/** These are slower, but they use checks that no other quick test runs. */
const alwaysQuick = ["lightweight-transactions", "serial-reads-through-failures", "split-for-size"];

function isLong(name: string): boolean {
  if (alwaysQuick.includes(name)) return false;
  const file = new URL(`./golden/${name}.txt`, here);
  const counts = existsSync(file)
    ? [...readFileSync(file, "utf8").matchAll(/, (\d+) events/g)]
    : [];
  return counts.reduce((sum, [, events]) => sum + Number(events), 0) > maxQuickEvents;
}

for (const name of scenarioNames) {
  test.serial(
    `${name} matches its stored fingerprints and metrics, and its file name${isLong(name) ? " [long]" : ""}`,
    async (t) => {
      const module: { default: Scenario } = await import(scenarioFiles.get(name)!.href);
      const scenario = module.default;
      t.is(scenario.name, name);
      const text = `${golden(scenario)}\n`;
      t.regex(text, /^ {2}answer: \S.*\.$/m, "the question has an answer");
      t.notRegex(text, /^seed \d+ {2}(?!holds )/m, "the scenario holds on every golden seed");
      const file = new URL(`./golden/${name}.txt`, here);
      if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, text);
      t.true(existsSync(file), "no golden yet: run `npm run golden`");
      const stored = readFileSync(file, "utf8");
      t.is(omitAddedChecks(text, stored), stored);
    },
  );
}
