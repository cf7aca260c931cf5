import test from "ava";
import { allServed } from "../../../../properties/checks/histories/all-served.ts";
import type { Guarantee } from "../../../../properties/contracts/guarantee.ts";
import {
  defineHistoryCheck,
  type Finding,
  type HistoryCheck,
  type Invariant,
  type Watcher,
} from "../../../../properties/contracts/property.ts";
import { type SystemChecks, underTest } from "../../../../properties/contracts/system-checks.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { at, ms, seconds } from "../../../../sim/kernel/time.ts";
import { region } from "../../../../sim/parts/replication/region.ts";
import { singleCopy } from "../../../systems/single-copy.ts";
import { replaceFaults } from "../../overrides/fault-replacement.ts";
import { shortenScenario } from "../../overrides/shorten-scenario.ts";
import { underRandomFaults, withRandomPriorities } from "../../overrides/under-random-faults.ts";
import { applyWorkloadOverrides } from "../../overrides/workload-overrides.ts";
import { type Expectation, holds, type Scenario } from "../../scenario.ts";
import { simulate } from "../../testing/simulate.ts";

const about = { statement: "", source: "" };
const check = (name: string, finding: Partial<Finding>): HistoryCheck =>
  defineHistoryCheck({
    ...about,
    name,
    check: () => ({ verdict: "holds", checked: 1, reason: "as configured", ...finding }),
  });
const invariant = (watcher: Watcher): Invariant => ({
  ...about,
  kind: "invariant",
  name: "watched",
  watch: () => watcher,
});
const [passes, fails] = [check("passes", {}), check("fails", { verdict: "broken", at: at(ms(0)) })];
const guarantee: Guarantee = { kind: "consistency", property: fails, scope: "" };

const scenarioWith = (checks: Partial<SystemChecks>, ...expect: Expectation[]): Scenario => ({
  name: "small",
  question: "",
  source: "",
  claims: [],
  seeds: { first: 1, count: 1 },
  topology: { zones: [{ name: "a", machines: 1, clients: 1 }], ...region },
  workload: openLoop({
    arrivals: poisson({ perSecond: 30 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 2 }),
  }),
  faults: [],
  duration: seconds(1),
  cases: [{ system: underTest(singleCopy(), { invariants: [], ...checks }), expect }],
});
const run = (scenario: Scenario) => simulate(scenario).cases[0]!;

const modifications: Record<string, (scenario: Scenario) => Scenario> = {
  "random faults": (scenario) => underRandomFaults(scenario, 3),
  "random priorities": (scenario) => withRandomPriorities(scenario, 3),
  "a fault file": (scenario) => replaceFaults(scenario, []),
  "a shorter run": (scenario) => shortenScenario(scenario, ms(500)),
  "another workload": (scenario) => applyWorkloadOverrides(scenario, { writes: 0.9 }),
};

for (const [name, modify] of Object.entries(modifications)) {
  test(`with ${name}, only numeric expectations are dropped`, (t) => {
    t.is(run(modify(scenarioWith({ guarantees: [guarantee] }))).verdict, "broken");
    const { verdict, evidence } = run(modify(scenarioWith({}, holds(fails), holds(allServed))));
    t.is(verdict, "broken");
    t.deepEqual(evidence?.skipped, [
      {
        name: allServed.name,
        cause: "modified-scenario",
        reason: "a numeric expectation applies only to the unmodified scenario",
      },
    ]);
  });
}

test("an exemption is reported, and overrides an expectation only in a modified run", (t) => {
  const guarantees = [{ ...guarantee, exemption: () => "not at this level" }];
  const exempt = {
    verdict: "holds",
    evidence: {
      skipped: [{ name: "fails", cause: "not-guaranteed", reason: "not at this level" }],
    },
  };
  t.like(run(scenarioWith({ guarantees }, holds(passes))), exempt);
  const expecting = scenarioWith({ guarantees }, holds(passes), holds(fails));
  t.is(run(expecting).verdict, "broken");
  t.like(run(underRandomFaults(expecting, 1)), exempt);
});

test("a run that injects no random fault is unknown", (t) => {
  // A network partition needs two zones.
  const { verdict, sentence } = run({
    ...scenarioWith({}, holds(passes)),
    randomFaults: { intensity: 1, kinds: ["cut"] },
  });
  t.is(verdict, "unknown");
  t.regex(sentence, /^The result of faults-injected is unknown/);
});

test("a run is unknown if no check examines anything", (t) => {
  t.is(run(scenarioWith({})).verdict, "unknown");
  t.is(run(scenarioWith({}, holds(check("empty", { checked: 0 })))).verdict, "unknown");
});

test("a check that stops early is unknown, also under random faults", (t) => {
  for (const checked of [0, 4]) {
    const invariants = [
      invariant({ after: () => undefined, checked, stoppedBecause: "a disk was wiped" }),
    ];
    const result = run(underRandomFaults(scenarioWith({ invariants }, holds(passes)), 1));
    t.like(result, {
      verdict: "unknown",
      sentence: "The result of watched is unknown: a disk was wiped.",
    });
  }
});

test("a failed invariant comes before its symptoms", (t) => {
  const invariants = [invariant({ after: () => undefined, atEnd: () => "the cause", checked: 1 })];
  const { properties, sentence } = run(scenarioWith({ invariants }, holds(passes), holds(fails)));
  t.deepEqual(
    properties.slice(0, 3).map(({ name }) => name),
    ["watched", "fails", "passes"],
  );
  t.is(sentence, "watched: the cause.");
});

test("an invariant that only the scenario names is monitored and reported once", (t) => {
  const own = invariant({ after: () => "violated", checked: 1 });
  const { properties } = run(underRandomFaults(scenarioWith({}, holds(passes), holds(own)), 1));
  t.deepEqual(
    properties.filter(({ name }) => name === "watched").map(({ verdict }) => verdict),
    ["broken"],
  );
});

test("an invariant's exemption that is not a reason is an error, and excuses nothing", (t) => {
  const invariants = [invariant({ checked: 1, after: () => "it is wrong" })];
  const runWith = (exemption: () => unknown) => () =>
    run(
      scenarioWith({
        invariants,
        invariantExemptions: [{ invariants: ["watched"], exemption: exemption as never }],
      }),
    );
  t.is(runWith(() => false)().verdict, "broken");
  t.throws(
    runWith(async () => undefined),
    { message: /^the exemption of watched returned a promise/ },
  );
  t.throws(
    runWith(() => []),
    { message: /^the exemption of watched returned an array/ },
  );
});
