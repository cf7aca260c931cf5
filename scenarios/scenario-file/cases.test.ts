import { readFileSync } from "node:fs";
import test from "ava";
import { selectLeadCases } from "../../properties/results/lead.ts";
import { InputError } from "../inputs/parsing.ts";
import { runFile } from "./run-file.test-helper.ts";
import { parseScenario, parseScenarioFile } from "./scenario-file.ts";

const run = async (file: object) => (await runFile(JSON.stringify(file))).result;

const shared = { workload: { rate: "10/s", writes: "100%" }, duration: "3s" };

test("each case has the fingerprint of the file with its changes [slow]", async (t) => {
  const crash = [{ at: "1s", crash: "leader", for: "1s" }];
  const table = { indexes: [{ partitionKey: "state" }] };
  const changes = [
    { system: "dynamodb", table, faults: crash },
    { system: "mongodb:w:1", topology: { leader: "b", transport: "datagrams" }, duration: "4s" },
    { system: "cassandra", topology: { regions: ["east", "west"] }, client: { timeout: "2s" } },
    { system: "dynamodb", topology: { regions: ["east", "west"] }, workload: { rate: "5/s" } },
    { system: "postgres", settings: { ttl: 20 }, topology: { timerPhases: "fixed" } },
  ];
  const cases = changes.map((each, index) => ({ name: `case ${index}`, ...each }));
  // A table in one case changes the default load of all of them.
  const load = { ...shared.workload, keys: 100, itemBytes: "1KB" };
  const together = await run({ ...shared, workload: load, cases });
  for (const [index, { system, ...own }] of changes.entries()) {
    const workload = { ...load, ...own.workload };
    const alone = await run({ ...shared, ...own, workload, systems: [system] });
    t.is(together.cases[index]!.fingerprint, alone.cases[0]!.fingerprint, system);
  }
});

test("the manual's example has a control case, a relative bound and its answer [slow]", async (t) => {
  const { result } = await runFile(readFileSync("docs/example/arbiter.yaml", "utf8"));
  t.is(result.verdict, "holds");
  // The secondary is down for 20 s.
  t.regex(result.sentence, /^Only with w:1\. Majority writes stopped for (19\.\d|20(\.\d)?) s\.$/);
  t.like(
    result.cases[1]!.properties.find(({ expected }) => expected === "broken"),
    { verdict: "broken", because: "an arbiter cannot acknowledge a write" },
  );
  t.deepEqual(result.lead!.metrics, ["longestOutage", "requestsServed"]);
  t.is(selectLeadCases(result)[0], 1);
});

test("a placeholder has its words before or after its case", async (t) => {
  const cases = [{ name: "as of now" }, { name: "as of now as well" }];
  const answer =
    "{failovers as loss of face of as of now}; {failovers of as of now as well as gap}.";
  const { sentence } = await run({ ...shared, systems: "dynamodb-partition", cases, answer });
  t.regex(sentence, /^no loss of face.*; no gaps\.$/i);
});

test("the table of cases starts with the bounded metrics, under either name", async (t) => {
  const expect = { metrics: { acknowledgedRolledBack: { max: 0 }, failovers: { max: 0 } } };
  const cases = [{ name: "one" }, { name: "two" }];
  const answer = "{loss of one}.";
  const result = await run({ ...shared, systems: "mongodb", cases, expect, answer });
  t.like(result, { verdict: "holds", sentence: "No acknowledged writes lost." });
  t.deepEqual(result.figures!.slice(0, 2), ["acknowledgedRolledBack", "failovers"]);
});

test("a relative bound fails on either side, and an answer then stays hidden [slow]", async (t) => {
  const evaluate = (bounds: object) => {
    const expect = { metrics: { requests: { relativeTo: "slow", ...bounds } } };
    const cases = [{ name: "slow" }, { name: "fast", workload: { rate: "100/s" }, expect }];
    const answer = { result: "It sent {requests of fast}, with {loss of slow}." };
    return run({ ...shared, systems: "dynamodb-partition", cases, answer });
  };
  const met = await evaluate({ min: 5, max: 20 });
  const sent = met.cases[1]!.measures.requests!.value;
  t.like(met, { verdict: "holds", sentence: `It sent ${sent}, with no acknowledged writes lost.` });
  for (const bounds of [{ min: 20 }, { max: 5 }]) {
    const { verdict, sentence } = await evaluate(bounds);
    t.is(verdict, "broken");
    t.notRegex(sentence, /It sent/);
  }
});

test("a control case that meets its bound makes the verdict unknown", async (t) => {
  const cases = [{ name: "control", expect: { violated: "maxOutage" } }];
  const file = { ...shared, systems: "dynamodb-partition", expect: { maxOutage: "1s" }, cases };
  t.is((await run(file)).verdict, "unknown");
});

test("an error names the line of the case or of the shared value", async (t) => {
  const head = "systems: mongodb\nworkload: { rate: 5/s }\n";
  const two = "cases:\n  - name: one\n  - name: two\n";
  for (const [text, message] of [
    [`${two}    workload: { keys: many }`, /:6:\d+: invalid keys "many"/],
    [`${two}    faults: [{ at: 1s, crash: storage-x-1 }]`, /:6:\d+: .*storage-x-1/],
    [`${two}    system: mongo`, /:6:13: unknown system "mongo": did you mean mongodb\?/],
    [`${two}    workloads: {}`, /:6:5: unknown key "workloads": did you mean workload\?/],
    [`${two}    workload: { writes: 1 }\nduration: soon`, /:7:11: invalid duration "soon"/],
    [`${two}  - name: one`, /:6:11: two cases are named "one"/],
    [`${two}  - duration: 5s`, /:6:5: the case has no "name"/],
    ["cases: []", /:3:1: invalid cases \[\]/],
    [`${two}    expect: { violated: maxOutage }`, /unknown check "maxOutage"/],
    [`${two}    expect: { because: slow }`, /because explains a list under violated/],
    [`${two}    expect: { metrics: { lost: { relativeTo: two, max: 1 } } }`, /unknown relativeTo/],
    [`${two}expect: { metrics: { lost: { relativeTo: one, max: 1 } } }`, /needs an earlier case/],
    [`${two}answer: It lost {lost}.`, /\{lost\} needs a case, as in \{lost of one\}/],
    [`${two}answer: It lost {lost of too}.`, /unknown case "too": did you mean two\?/],
    ["answer: It took {longestOutag}.", /did you mean longestOutage\?/],
    ["answer: It took {longestOutage.", /expected placeholders such as/],
    ["metrics: [losts]", /unknown metric "losts": did you mean los[ts]\?/],
  ] as const)
    await t.throwsAsync(parseScenario(head + text), { instanceOf: InputError, message }, text);
  await t.throwsAsync(parseScenario(two), { message: /:2:5: the case has no system/ });
  await t.throwsAsync(parseScenario(`systems: [mongodb, dynamo]\n${two}`), {
    message: /a case runs one system/,
  });
});

test("a path changes one case, and is rejected if every case replaces it", async (t) => {
  const cases = ["1s", "2s"].map((duration) => ({ name: duration, duration }));
  const text = JSON.stringify({ systems: "dynamo", cases });
  const { scenario } = await parseScenarioFile(text, {}, { "cases.1.duration": "5s" });
  t.deepEqual(
    scenario.cases.map(({ duration }) => Number(duration)),
    [1e6, 5e6],
  );
  await t.throwsAsync(parseScenarioFile(text, {}, { duration: "5s" }), {
    message: /every case replaces duration: did you mean cases.0.duration\?/,
  });
});
