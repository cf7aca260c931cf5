import test from "ava";
import { defineMetricCheck } from "../../../properties/contracts/property.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { holds } from "../../../scenarios/engine/scenario.ts";
import { databaseNames } from "../../../scenarios/systems/registry/databases.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { createSeedLine } from "../../formats/seed-line.ts";
import { loadSystemBugs } from "../bugs/bug-catalogs.ts";
import { runUnit } from "./run-unit.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

for (const database of databaseNames) {
  test(`a search of ${database} stores the results of runs with metrics [slow]`, async (t) => {
    const name = `fuzz:${database}`;
    const scenario = await findScenario({ scenarios }, name);
    const [first] = await loadSystemBugs(database);
    for (const seed of [2, 3]) {
      const changes: Record<string, string> = seed === 3 ? { bug: first!.bug.name } : {};
      const task = { scenarios: scenarios.href, scenario: name, seed, sharedOptions: { changes } };
      const full = runScenario(scenario, { seed, settings: changes, mode: "fast", record: false });
      // A search measures no staleness, so it has no caveat about that fact.
      const cases = full.recording.result.cases.map((each) => ({
        ...each,
        facts: { writes: each.facts.writes },
      }));
      t.deepEqual(await runUnit(task), createSeedLine({ ...full.recording.result, cases }));
    }
  });
}

test("a search waits for a slow disk's backlog, as the replay of its seed does [slow]", async (t) => {
  const scenario = await findScenario({ scenarios }, "fuzz:dynamo");
  const [searched, replayed] = [true, false].map(
    (skipsMetrics) =>
      runScenario(scenario, { seed: 830357, mode: "fast", record: false, skipsMetrics }).recording
        .result,
  );
  t.like(searched, { verdict: "holds", fingerprint: replayed!.fingerprint });
});

test("writes that wait behind an undetected deadlock do not fail a search [slow]", async (t) => {
  const task = { scenarios: scenarios.href, scenario: "fuzz:relational", seed: 830186 };
  t.like(await runUnit({ ...task, sharedOptions: { changes: {} } }), { verdict: "holds" });
});

test("a standby read by a primary that has just stepped down does not fail a search", async (t) => {
  const task = { scenarios: scenarios.href, scenario: "fuzz:relational", seed: 963361 };
  t.like(await runUnit({ ...task, sharedOptions: { changes: {} } }), { verdict: "holds" });
});

test("a client rolls back a MySQL transaction whose statement was canceled [slow]", async (t) => {
  const task = { scenarios: scenarios.href, scenario: "fuzz:relational", seed: 963100 };
  t.like(await runUnit({ ...task, sharedOptions: { changes: {} } }), { verdict: "holds" });
});

test("a run keeps its metrics if a check reads one", async (t) => {
  const { generate: _, ...drawn } = await findScenario({ scenarios }, "fuzz:dynamo");
  const readsMetric = holds(
    defineMetricCheck({
      name: "reads-a-metric",
      statement: "",
      source: "",
      check: () => ({ verdict: "holds", checked: 1, reason: "" }),
    }),
  );
  const measure = (expect: readonly (typeof readsMetric)[]) =>
    runScenario(
      { ...drawn, cases: drawn.cases.map((each) => ({ ...each, expect })) },
      { seed: 1, mode: "fast", record: false, skipsMetrics: true },
    ).recording.result.cases[0]!.measures;
  t.deepEqual(measure([]), {});
  t.notDeepEqual(measure([readsMetric]), {});
});
