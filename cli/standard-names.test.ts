/** A metric or check has one name in all output. Input may use its old name. */

import { readFileSync } from "node:fs";
import test from "ava";
import { queriesAreCorrect } from "../properties/checks/histories/queries-are-correct.ts";
import { getSystemChecks, underTest } from "../properties/contracts/system-checks.ts";
import { checkAliases, toStandardCheck } from "../properties/results/check-aliases.ts";
import type { RunResult } from "../properties/results/run-result.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import { acceptScenario, type Scenario } from "../scenarios/engine/scenario.ts";
import { metricWithin } from "../scenarios/scenario-file/expect/metric-within.ts";
import { runFile } from "../scenarios/scenario-file/run-file.test-helper.ts";
import { parseScenario } from "../scenarios/scenario-file/scenario-file.ts";
import { renderCaseDetails } from "./commands/run/case-details.ts";
import { formatRequestedMetrics } from "./commands/run/run-once.ts";
import { createTestCli } from "./commands.test-helper.ts";
import { memoryIo } from "./memory-io.test-helper.ts";
import { readMetricNames } from "./options/metric-names.ts";
import { createPaint } from "./terminal/terminal.ts";

const base = "systems: [dynamodb]\nduration: 1s\nworkload: { rate: 20/s }\n";

const createFile = (metric: string, check: string) => `${base}metrics: [${metric}]
answer: "It had {${metric}} types."
expect: { holds: [${check}], metrics: { ${metric}: { min: 1 } } }`;

const store = (result: RunResult): RunResult => JSON.parse(JSON.stringify(result));

const run = (scenario: Scenario) =>
  runScenario(scenario, { seed: 1, mode: "fast", record: false }).recording.result;

test("every alias of a check resolves to a documented check", (t) => {
  const page = readFileSync(new URL("../docs/generated/checks.md", import.meta.url), "utf8");
  for (const pair of checkAliases) {
    const [id = "", name = ""] = pair.map((each) => each.replace("*", "roaming"));
    t.deepEqual([id, name].map(toStandardCheck), [name, name]);
    t.true(page.includes(`\n| \`${name}\` |`), name);
  }
  const ids =
    "refused-by-name judges-agree added-things-stay-in stamps-rise mongodb-majority-stays";
  t.deepEqual(ids.split(" ").map(toStandardCheck), [
    "throttling-errors-are-correct",
    "linearizability-checkers-agree",
    "set-additions-survive",
    "timestamps-increase",
    "mongodb-majority-writes-survive",
  ]);
  t.is(queriesAreCorrect.name, "queries-are-correct");
});

test("a file gives the same JSON with either name, and all output has the standard one [check]", async (t) => {
  const result = store(
    (await runFile(createFile("requestTypes", "replication-groups-cover-all-keys"))).result,
  );
  const old = store((await runFile(createFile("callsThatExist", "groups-are-whole"))).result);
  // The hash identifies the file as written.
  t.deepEqual({ ...result, descriptionHash: "" }, { ...old, descriptionHash: "" });
  t.is(result.verdict, "holds");
  const json = JSON.stringify(result);
  for (const name of [
    "requestTypes",
    "requestTypes at least 1",
    "replication-groups-cover-all-keys",
  ])
    t.true(json.includes(`"${name}"`), name);
  t.notRegex(json, /callsThatExist|groups-are-whole|WaitServedOrNot/);
  t.regex(json, /It had \d+ [^"]*types/);

  const io = memoryIo({ directory: "/" });
  const text = renderCaseDetails(result, createPaint(io.out, io), 200);
  for (const name of [
    "requestTypes at least 1",
    "replication-groups-cover-all-keys",
    "writeAttemptsServed",
  ])
    t.true(text.includes(name), name);
  t.notRegex(text, /callsThatExist|groups-are-whole|WaitServedOrNot/);
  const [present, earlier] = formatRequestedMetrics(
    result,
    readMetricNames(["requestTypes", "callsThatExist"], result),
  );
  t.regex(present![1], /^\d/);
  t.deepEqual(earlier, present);
});

test("errors suggest the standard name", async (t) => {
  await t.throwsAsync(parseScenario(`${base}expect: { metrics: { requestType: { min: 1 } } }`), {
    message: /requestTypes/,
  });
  await t.throwsAsync(
    parseScenario(`${base}expect: { holds: [replication-groups-cover-al-keys] }`),
    {
      message: /replication-groups-cover-all-keys/,
    },
  );
});

test("metricWithin and breaksInvariants reject an old name", async (t) => {
  t.throws(() => metricWithin("callsThatExist" as "requestTypes", { max: 1 }), {
    message: /unknown key "callsThatExist"/,
  });
  const file = await parseScenario(base);
  const accept = (name: string) => () =>
    acceptScenario({
      ...file,
      cases: [{ ...file.cases[0]!, breaksInvariants: { [name]: "why" } }],
    });
  t.notThrows(accept("timestamps-increase"));
  t.throws(accept("stamps-rise"), { message: /^unknown invariant "stamps-rise" in breaksInv/ });
  t.throws(accept("timestamp-increase"), { message: /did you mean timestamps-increase/ });
});

for (const key of ["hintsStored", "leaderships", "refusedVotes"])
  test(`a user's recorder keeps the name of its metric ${key}`, async (t) => {
    const file = await parseScenario(base);
    const { system } = file.cases[0]!;
    const recorders = () => [{ measures: () => ({ [key]: { value: 7, unit: "count" } }) }];
    const own = underTest(system, { ...getSystemChecks(system), recorders });
    const cases = [{ ...file.cases[0]!, system: own }];
    const result = store(run({ ...file, figures: { "–": [key] }, cases }));
    t.is(result.cases[0]!.measures[key]?.value, 7);
    t.deepEqual(result.figures, [key]);
    t.deepEqual(formatRequestedMetrics(result, readMetricNames([key], result)), [[key, "7"]]);
  });

test("--json has the names that --metrics and expect use [check]", async (t) => {
  const scenarios = new URL("../scenarios/catalog/", import.meta.url);
  const { out } = await createTestCli(t)
    .with({ scenarios })
    .type("run", "leader-crash", "--seed", "1", "--json");
  const [{ measures, properties }] = JSON.parse(out).cases;
  t.true(measures.writeAttemptsServed.value > 0.9);
  t.is(measures.writeOk, undefined);
  t.true(properties.some(({ name }: { name: string }) => name === "commit-index-never-regresses"));
});
