/** Real runs show checks and cases by their labels, and never depend on the wording of a reason. */

import test from "ava";
import { describeCaseOutcome, describeOutcome } from "../properties/outcome/outcome.ts";
import type { CaseResult } from "../properties/results/run-result.ts";
import cassandraPartition from "../scenarios/catalog/consistency/cassandra-network-partition.ts";
import shoppingCart from "../scenarios/catalog/consistency/dynamo-shopping-cart.ts";
import conditionalWrites from "../scenarios/catalog/generated/conditional-writes.generated.ts";
import networkPartition from "../scenarios/catalog/generated/network-partition.generated.ts";
import writeSkew from "../scenarios/catalog/generated/write-skew.generated.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import { renderReport } from "./page.ts";

const run = (scenario: Scenario) =>
  runScenario(scenario, { seed: 1, mode: "fast", record: true }).recording;

const reword = (result: CaseResult): CaseResult => ({
  ...result,
  properties: result.properties.map((check) => ({ ...check, reason: "found something" })),
});

test("rewording the reasons changes no outcome [slow]", (t) => {
  const results = [writeSkew, shoppingCart, conditionalWrites].map((each) => run(each).result);
  t.regex(describeOutcome(results[0]!).label, /write skew/i);
  for (const result of results) {
    const reworded = { ...result, cases: result.cases.map(reword) };
    t.deepEqual(describeOutcome(reworded), describeOutcome(result));
  }
});

test("Cassandra's consistency at QUORUM looks no worse than at ONE [slow]", (t) => {
  const tones = run(cassandraPartition)
    .result.cases.filter(({ name }) => /, (ONE|QUORUM)$/.test(name))
    .map((each) => describeCaseOutcome(each).consistency?.tone);
  t.deepEqual(tones, ["degraded", "degraded"]);
});

test("a page labels its checks, and does not call an outage control a violation [slow]", (t) => {
  const recording = run(networkPartition);
  const labels = { ...recording.result.lead?.labels, "lease-exclusion": "no split brain" };
  const result = { ...recording.result, lead: { ...recording.result.lead, labels } };
  const page = renderReport({ ...recording, result });
  t.true(page.includes("<b>write outage at most 500\u00a0ms</b>"));
  t.true(page.includes("<b>no split brain</b>"));
  t.true(page.includes("<code>lease-exclusion</code>"));
  t.false(page.includes("expected violation"));
});
