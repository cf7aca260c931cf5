import test from "ava";
import { findHeadlineIncident } from "../../../properties/outcome/incidents.ts";
import { describeOutcome, formatHeadline } from "../../../properties/outcome/outcome.ts";
import { buildScenario } from "../../scenario-file/build-scenario.ts";
import { type RunOptions, runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import { about } from "./evaluate/answer.ts";

const build = (rate: number, expect = {}): Scenario =>
  buildScenario({
    systems: "dynamodb",
    workload: { rate },
    duration: "22s",
    faults: [1, 9, 17].map((at) => ({ at: `${at}s`, pause: "leader", for: "2500ms" })),
    cases: [{ name: "first" }, { name: "second", settings: { leaderLease: "3s" }, expect }],
  } as never);

const large = { ...build(250), lead: { cases: ["first"] } } as Scenario;

function run(scenario: Scenario, options: Partial<RunOptions> = {}) {
  const all = { seed: 3, mode: "fast", record: false, testsCauses: "shown", ...options } as const;
  const { result } = runScenario(scenario, all).recording;
  const tested = result.cases.map(({ facts }) =>
    facts!.incidents!.filter(({ cause }) => cause.test).map(({ id }) => id),
  );
  return { result, tested, headline: formatHeadline(describeOutcome(result)) };
}

test("a large run tests only the cause in its headline [slow]", (t) => {
  const [shown, all] = [run(large), run(large, { testsCauses: true })];
  t.deepEqual(shown.tested, [[findHeadlineIncident(shown.result)!.incident.id], []]);
  t.true(all.tested.every(({ length }) => length > 1));
  t.is(shown.headline, all.headline);
  t.regex(shown.headline, /without the pause/);
});

test("a scenario's own outcome needs only the cause of what it states [slow]", (t) => {
  const answering = (text: Parameters<typeof about>[1]) =>
    run({ ...large, answer: { outcome: [about("first", text)], result: [] } });
  t.deepEqual(answering((it) => it.figure("writeLatencyP50")).tested, [[], []]);
  const { tested, result } = answering((it) => it.outage());
  t.deepEqual(tested, [[findHeadlineIncident(result)!.incident.id], []]);
});

test("a chosen incident and a failed case are tested [slow]", (t) => {
  t.deepEqual(run(large, { incident: "outage-2" }).tested[1], ["outage-2"]);
  const failing = { ...build(250, { maxOutage: "1s" }), lead: large.lead } as Scenario;
  t.true(run(failing).tested[1]!.length > 1);
});

test("a small run tests every cause [slow]", (t) => {
  const small = { ...build(20), lead: large.lead } as Scenario;
  t.deepEqual(run(small).tested, run(small, { testsCauses: true }).tested);
  t.true(run(small).tested[1]!.length > 1);
});
