/** Everything that `expect` accepts must be able to fail. */

import { readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { parse } from "yaml";
import { type FinalCheck, runCheck, type World } from "../../../properties/contracts/property.ts";
import { runMetricCheck } from "../../../properties/metrics/metric-check.ts";
import type { Measures } from "../../../properties/results/measure.ts";
import { type BugCatalog, buildReproduction } from "../../engine/bug-search/injected-bug.ts";
import { holds } from "../../engine/scenario.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { runFaultMatrix } from "../../fault-matrix/run-matrix.ts";
import { listedSystems } from "../../systems/registry/databases.ts";
import { buildScenario } from "../build-scenario.ts";
import { Entry } from "../entry.ts";
import { eventsBySystem, expectSchema } from "../schema/expect-schema.ts";
import { listChecks } from "./checks.ts";
import { bugsByCheck, type Example, examplesByCheck } from "./failing-examples.test-helper.ts";
import { readMetricBounds } from "./metric-bounds.ts";
import { boundedMetrics } from "./metrics.ts";

const build = (keys: string) =>
  buildScenario({ duration: "2s", workload: { rate: "20/s", keys: 3 }, ...parse(`{ ${keys} }`) });

/** Returns the result of the file's only expectation. */
function runExample([keys, mutate = (run) => run()]: Example, expect: string) {
  const scenario = build(`${keys}, expect: { ${expect} }`);
  const { name } = scenario.cases[0]!.expect[0]!.property;
  const { properties } = mutate(() => simulate(scenario, { seed: 1 })).cases[0]!;
  return properties.find((each) => each.name === name)!;
}

const loadBugs = async (system: string): Promise<BugCatalog> =>
  (await import(new URL(`../../bugs/${system}/catalog.ts`, import.meta.url).href)).default;

test("every check has a run in which it fails", async (t) => {
  // The tests of the bug catalogs and the golden runs require these checks to fail.
  const bugs = await Promise.all(listedSystems.map(({ name }) => loadBugs(name)));
  const golden = new URL("../../test/golden/expectations/", import.meta.url);
  const failing = [
    ...bugs.flat().map(({ caughtBy }) => caughtBy.name),
    ...readdirSync(golden).flatMap(
      (file) => readFileSync(new URL(file, golden), "utf8").match(/(?<=: broken )\S+$/gm) ?? [],
    ),
    ...Object.keys({ ...bugsByCheck, ...examplesByCheck }),
  ];
  for (const { name } of listedSystems) {
    const checks = [...listChecks(build(`systems: ${name}`).cases[0]!.system).keys()];
    t.deepEqual(
      checks.filter((check) => !failing.includes(check)),
      [],
      name,
    );
  }
});

for (const [check, name] of Object.entries(bugsByCheck)) {
  test(`${check} can fail [check]`, async (t) => {
    const bug = (await loadBugs(check.split("-")[0]!)).find((each) => each.name === name)!;
    const scenario = buildReproduction(bug, true);
    const property = listChecks(scenario.cases[0]!.system).get(check)!;
    const cases = [{ ...scenario.cases[0]!, expect: [holds(property)] }];
    const { properties } = simulate({ ...scenario, cases }, { seed: 1 }).cases[0]!;
    t.is(properties.find((each) => each.name === property.name)!.verdict, "broken");
  });
}

for (const [check, example] of Object.entries(examplesByCheck)) {
  test(`${check} can fail`, (t) => {
    const { verdict, reason } = runExample(example, `holds: ${check}`);
    t.is(verdict, "broken", reason);
  });
}

const crash =
  "systems: dynamodb-partition:strong, faults: [{ at: 1s, crash: leader }], duration: 5s";

/** A file and a value that it fails, for each key of `expect` that does not name checks. */
const boundExamples: Readonly<Record<string, readonly [keys: string, value: string]>> = {
  maxOutage: [crash, "100ms"],
  writesResumeWithin: [crash, "100ms"],
  throttlingErrors: [
    "systems: dynamodb, table: { wcu: 1, start: new }",
    "{ exception: RequestLimitExceeded, write: TableWriteAccountLimitExceeded, within: 1s }",
  ],
  metrics: [crash, "{ failovers: { max: 0 } }"],
  events: [crash, "{ election-won: { max: 0 } }"],
};

for (const key of Object.keys(expectSchema.properties)) {
  if (["holds", "violated", "because", "survives"].includes(key)) continue;
  test(`expect.${key} can fail`, (t) => {
    const [keys, value] = boundExamples[key]!;
    t.is(runExample([keys], `${key}: ${value}`).verdict, "broken");
  });
}

test("expect.survives can fail, and a single run does not pass it [slow]", async (t) => {
  const scenario = build(
    "systems: cassandra:ALL, workload: { rate: 1/s }, expect: { survives: crash }",
  );
  t.is((await runFaultMatrix(scenario)).verdict, "broken");
  t.is(simulate(scenario).verdict, "unknown");
});

for (const expect of ["violated: linearizable", "events: { election-won: 9 }"]) {
  test(`an unmet "${expect}" does not pass`, (t) => {
    t.is(simulate(build(`${crash}, expect: { ${expect} }`), { seed: 1 }).verdict, "unknown");
  });
}

test("the maximum of every event can fail", (t) => {
  for (const [system, marks] of Object.entries(eventsBySystem)) {
    const events = [...marks.keys()].map((name) => `${name}: { max: 0 }`);
    const { expect } = build(`systems: ${system}, expect: { events: { ${events} } }`).cases[0]!;
    for (const [index, mark] of [...marks.values()].entries()) {
      const check = expect[index]!.property as FinalCheck;
      const verdicts = [0, 1].map(
        (count) => runCheck(check, {} as World, new Map([[mark, count]])).verdict,
      );
      t.deepEqual(verdicts, ["holds", "broken"], mark);
    }
  }
});

test("the min, max and ratio of every metric can fail [slow]", (t) => {
  for (const [name, { unit, isPerRegion, sources = [] }] of Object.entries(boundedMetrics)) {
    const key = isPerRegion ? `us.${name}` : name;
    const [suffix, scale, measured] =
      unit === "time" ? ["ms", 1, "ms"] : unit === "share" ? ["%", 0.01, "share"] : ["", 1, unit];
    const measure = (value: number): Measures =>
      Object.fromEntries(
        [key, ...sources].map((each) => [each, { value: value * scale, unit: measured }]),
      );
    for (const bounds of [
      `min: 2${suffix}, max: 4${suffix}`,
      "relativeTo: first, min: 2, max: 4",
    ]) {
      const data = parse(`{ ${bounds} }`);
      const entry = new Entry({ data, locate: () => "test" }, data, [key]);
      const { check } = readMetricBounds(entry, { earlierCases: ["first"] });
      const earlier = new Map([["first", measure(1)]]);
      const verdicts = [1, 3, 5].map(
        (value) => runMetricCheck(check, measure(value), earlier).verdict,
      );
      t.deepEqual(verdicts, ["broken", "holds", "broken"], `${key}: ${bounds}`);
    }
  }
});
