import test from "ava";
import { toBaseUnit } from "../../properties/metrics/metric-values.ts";
import type { MetricName } from "../../properties/results/metric-records/metric-records.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { runStudy, type StudyOptions, study } from "./study.ts";

const head = "systems: dynamodb-partition\nworkload: { rate: 10/s }\nduration: 4s\n";
const withCrash = (length: string) =>
  `${head}faults: [{ at: 1s, crash: leader, for: ${length} }]\n`;

test("each point has the metrics of the edited file, and its baseline those without faults [slow]", async (t) => {
  const file = `${withCrash("1s")}seeds: 5..6\nvary: { faults.0.for: [500ms, 2s] }`;
  const { points, columns, verdict } = await study(await parseScenario(file), { baseline: true });
  t.is(verdict, "holds");
  t.is(points.length, 4);
  for (const [index, { values, baseline }] of points.entries()) {
    const edited = await parseScenario(baseline ? head : withCrash(values["faults.0.for"]!));
    t.deepEqual(columns[index]!.seeds, [5, 6]);
    const { metrics, measures } = simulate(edited, { seed: 6 }).cases[0]!;
    for (const [name, value] of Object.entries(metrics)) {
      const isBound = columns[index]!.lowerBounds[name]?.includes(6);
      const expected = isBound ? toBaseUnit(measures[name]!).lower : value;
      t.is(columns[index]!.metrics[name as MetricName]?.[1], expected, name);
    }
  }
});

test("a study has the units of a case's metrics", async (t) => {
  const { points, outcome } = await study(await parseScenario(withCrash("2s")), { seeds: 2 });
  const { metrics, findings } = points[0]!;
  const { unit, min, max, interval } = metrics.longestOutage!;
  t.is(unit, "µs");
  for (const value of [min, max, interval!.mean]) t.true(value > seconds(1) && value < seconds(3));
  t.like(findings![0], { metric: "longestOutage", min, amount: { value: max, unit } });
  t.regex(outcome.label, /\b[12](\.\d+)?\ss\b/);
  t.is(metrics.readLatencyP50?.unit, "µs");
  // @ts-expect-error
  t.is(metrics.longestOutge, undefined);
});

test("a study's outcome and cells do not depend on its units", async (t) => {
  const scenario = await parseScenario(withCrash("2s").replace(/rate: [^,}\n]+/, "rate: 5/s"));
  const [own, base] = [await runStudy(scenario, { seeds: 2 }), await study(scenario, { seeds: 2 })];
  t.regex(own.outcome.label, /s to \d/);
  t.is(base.outcome.label, own.outcome.label);
  t.deepEqual(base.points[0]!.cells, own.points[0]!.cells);
});

test("an unmet expectation shows in the verdict", async (t) => {
  const scenario = await parseScenario(`${withCrash("2s")}expect: { maxOutage: 10ms }`);
  t.is((await study(scenario, { seeds: 1 })).verdict, "broken");
});

test("invalid options are rejected before the first run", async (t) => {
  const scenario = await parseScenario(head);
  const reject = (options: StudyOptions, message: RegExp, source = scenario) =>
    t.throwsAsync(study(source, { ...options, onProgress: () => t.fail() }), {
      instanceOf: RangeError,
      message,
    });
  await reject({ vary: { "workload.rate": ["5/s", "fast"] } }, /^with workload.rate=fast: /);
  await reject({ vary: { leaderLeese: ["1s"] } }, /leaderLease/);
  await reject({ vary: { leaderLease: "1s" as never } }, /expected lists/);
  await reject({ vary: { duration: ["1s"] } }, /parseScenario returned it/, { ...scenario });
  await reject({ seeds: [1, 1] }, /distinct seeds/);
  await reject({ baseline: true }, /has none/);
});

test("the outcome says whether a user's table can sustain the load [slow]", async (t) => {
  const getOutcome = async (wcu: number) => {
    const file = `systems: [dynamodb]
table: { wcu: ${wcu}, start: in-service }
workload: { rate: 30/s, writes: 100% }
duration: 1s`;
    return (await study(await parseScenario(file), { seeds: 1 })).outcome;
  };
  t.regex((await getOutcome(10)).label, /cannot sustain the load/);
  t.is((await getOutcome(500)).tone, "good");
});
