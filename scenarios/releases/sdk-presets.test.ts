import test from "ava";
import { seconds } from "../../sim/kernel/time.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import type { Scenario } from "../engine/scenario.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { getReleaseAdapter } from "./adapters.ts";

const parse = (client: string) =>
  parseScenario(`systems: [dynamodb]\nworkload: { rate: 5/s }\nduration: 1s\nclient: ${client}`);

/** Returns the timeout in seconds and the retry cost of the last client group. */
function resolve(scenario: Scenario, changes: Record<string, string> = {}) {
  const { settings } = prepare(scenario, { seed: 1, changes })[0]!.assembled.clientGroups.at(-1)!;
  return [settings.timeout / seconds(1), settings.transientRetryCost];
}

const java = { "client.sdk": "java" };

test("only an explicit SDK brings its timeout", async (t) => {
  t.deepEqual(resolve(await parse("{ attempts: 3 }")), [1, 14]);
  t.deepEqual(resolve(await parse("{ attempts: 3 }"), java), [30, 14]);
  t.deepEqual(resolve(await parse("{ sdk: javascript }")), [900, 14]);
  t.deepEqual(resolve(await parse("{ sdk: botocore-1.43 }")), [60, 0]);
  t.deepEqual(resolve(await parse("{ sdk: botocore-1.43 }"), java), [30, 14]);
});

test("an explicit timeout overrides the SDK's, whichever is set first", async (t) => {
  t.deepEqual(resolve(await parse("{ timeout: 1s }"), java), [1, 14]);
  t.deepEqual(resolve(await parse("{ sdk: java }"), { "client.timeout": "1s" }), [1, 14]);
});

test("a tenant's SDK brings its timeout, unless the run has one", async (t) => {
  const scenario = await parse("{ attempts: 3 }");
  const workload = (scenario.workload ?? scenario.cases[0]!.workload)!;
  const tenants = [{ name: "shop", zones: { a: 1 }, workload, client: { sdk: "java" } }];
  t.deepEqual(resolve({ ...scenario, tenants }), [30, 14]);
  t.deepEqual(resolve({ ...scenario, tenants }, { "client.timeout": "2s" }), [2, 14]);
});

test("stored runs of 0.5.0 keep that release's timeout and retry cost", async (t) => {
  const { adaptScenario } = getReleaseAdapter({ version: "0.5.0" });
  t.deepEqual(resolve(adaptScenario(await parse("{ sdk: java }"))), [1, 14]);
  t.deepEqual(resolve(adaptScenario(await parse("{ attempts: 3 }")), java), [1, 14]);
  t.deepEqual(resolve(adaptScenario(await parse("{ sdk: botocore-1.43 }"))), [1, 0]);
});

test("in stored runs of 0.6.0 and 0.7.0, java is version 2.57", async (t) => {
  for (const version of ["0.6.0", "0.7.0"]) {
    const { adaptScenario } = getReleaseAdapter({ version });
    t.deepEqual(resolve(adaptScenario(await parse("{ sdk: java }"))), [30, 5]);
  }
});

test("an explicit SDK also replaces the timeout of a strongly consistent global table", async (t) => {
  const scenario = await parseScenario(`systems: [dynamodb]
table: { regions: [us-east-1, us-west-2, us-east-2], consistency: strong }
workload: { rate: 5/s }
duration: 1s`);
  t.deepEqual(resolve(scenario), [3, 14]);
  t.deepEqual(resolve(scenario, java), [30, 14]);
  t.deepEqual(resolve(scenario, { ...java, "client.timeout": "3s" }), [3, 14]);
  const { adaptScenario } = getReleaseAdapter({ version: "0.5.0" });
  t.deepEqual(resolve(adaptScenario(scenario), java), [3, 14]);
});
