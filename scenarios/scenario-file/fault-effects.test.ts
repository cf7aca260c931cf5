import test from "ava";
import { seconds } from "../../sim/kernel/time.ts";
import { removeFaults } from "../engine/overrides/fault-replacement.ts";
import { runScenario } from "../engine/run.ts";
import { assembleFirst, runFirst } from "../engine/runner/fault-timeline.test-helper.ts";
import { everySeedHolds } from "../engine/testing/every-seed-holds.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { buildScenario } from "./build-scenario.ts";
import { runFile } from "./run-file.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";

/** The first fault is on line 5, and the first leader is storage-a-1. */
function parse(faults: readonly string[], systems = "dynamodb", rest = "duration: 40s") {
  const lines = faults.map((fault) => `  - { ${fault} }`);
  const text = [`systems: [${systems}]`, "workload: { rate: 10/s }", rest, "faults:", ...lines];
  text.push("topology: { placement: fixed }");
  return parseScenario(text.join("\n"), { name: "f.yaml" });
}

const crash = "at: 1s, crash: storage-a, for: 1s";
const expecting = "duration: 3s\nexpect: { holds: [acknowledged-writes-survive] }";

for (const [faults, reason] of [
  [[crash, "at: 0.5s, heal: all"], /the heal has no effect/],
  [[crash, "at: 1.5s, heal: leader"], /the heal refers to "leader", .* storage-a/],
  [["at: 1s, crash: storage-x"], /unknown machine "storage-x"/],
  [["at: 1s, crash: index-leader"], /has no index: expected leader, or a line such as table:/],
] as const) {
  test(`rejects ${faults.join(" and then ")}`, async (t) => {
    const { message } = await t.throwsAsync(parse(faults));
    t.regex(message, new RegExp(`^f\\.yaml:${4 + faults.length}:\\d+: `));
    t.regex(message, reason);
  });
}

for (const [faults, reason] of [
  [[crash, "at: 1.2s, crash: storage-a, until: 2s"], /already down/],
  [[crash, "at: 1.2s, pause: storage-a, for: 100ms"], /already paused or down/],
  [[crash, "at: 1.2s, restart: storage-a"], /already down/],
  [[crash, "at: 1.2s, step-down: storage-a"], /not a leader/],
  [[crash, "at: 1.2s, isolate: storage-a, for: 100ms"], /no message was sent across it/],
  [[crash, "at: 0s, lost-unsynced-writes: storage-b"], /did not crash with an unflushed write/],
  [["at: 1s, outage: b", "at: 2s, crash: storage-b"], /already down/],
  [["at: 1s, outage: b", "at: 2s, outage: b"], /already down/],
  [["at: 2s, pause: leader", "at: 2.1s, pause: leader"], /already paused/],
  [["at: 1s, slow-disk: routers"], /did not use a disk/],
  [["at: 1s, partition: [leader, storage-a]"], /no message was sent across it/],
  [["at: 1s, packet-loss: 50%, between: [leader, storage-a]"], /changed no message/],
  [["at: 1s, clog: all, message: apend"], /changed no "apend" message/],
  [["at: 1s, clog: [clients-a, routers], message: append"], /changed no "append" message/],
  [["at: 1s, duplication: 50%"], /changed no message/],
  [["at: 1s, clock-jump: clients-a, by: 1s"], /does not use its clients' clocks/],
  [["at: 1s, step-down: follower"], /not a leader/],
] as const) {
  test(`no expectation passes with ${faults.join(" and then ")}`, async (t) => {
    const { verdict, cases } = simulate(await parse(faults, "dynamodb", expecting));
    const { facts, warnings, sentence } = cases[0]!;
    t.deepEqual([verdict, facts!.ineffectiveFaults], ["unknown", 1]);
    t.regex(facts!.faultEffects!.at(-1)!.reason!, reason);
    t.regex(String(warnings), reason);
    t.regex(sentence, reason);
  });
}

for (const faults of [
  [crash, "at: 1.2s, crash: storage-a, for: 1s"],
  [crash, "at: 1.2s, crash: storage-a, for: 1s", "at: 2.1s, crash: storage-a, for: 500ms"],
  [crash, "at: 2s, crash: storage-a, for: 100ms"],
  [crash, "at: 1.2s, wipe: storage-a, for: 100ms"],
  [crash, "at: 1.2s, clock-jump: storage-a, by: 1ms"],
  [crash, "at: 1.2s, crash: [storage-a, router-b], for: 100ms"],
  ["at: 1s, kill: storage-a, for: 1s", "at: 1.2s, crash: storage-a, for: 100ms"],
  ["at: 0s, lost-unsynced-writes: storage-a, confirmedToo: true", crash],
  ["at: 1s, crash: router-a", "at: 2s, crash: routers"],
  ["at: 1s, isolate: a, for: 1s", "at: 1.2s, isolate: a, for: 500ms"],
  ["at: 1s, slow-disk: leader", "at: 1s, restart: follower"],
  ["at: 1s, packet-loss: 100%, message: append, between: [leader, follower], for: 1s"],
]) {
  test(`each fault counts in ${faults.join(" and then ")}`, async (t) => {
    const { facts } = runFirst(await parse(faults, "dynamodb", "duration: 3s"));
    t.deepEqual(
      facts!.faultEffects!.map(({ affected }) => affected > 0),
      faults.map(() => true),
    );
  });
}

for (const [heal, late] of [
  ["at: 2.5s, heal: all", "all at 2.5 s"],
  ["at: 2s, heal: crash", "crash at 2 s"],
  ["at: 1.5s, heal: [storage-a, pause]", "pause at 1.5 s"],
  ["at: 1.5s, heal: all", undefined],
] as const) {
  test(`a run holds with ${heal}, and warns only if its faults have ended`, async (t) => {
    const faults = ["at: 0.5s, pause: storage-b, for: 100ms", crash, heal];
    const scenario = await parse(faults, "dynamodb-partition", expecting);
    const { verdict, warnings } = runFirst(scenario);
    const warning = `A heal had no effect, because its faults had already ended: heal of ${late}.`;
    t.deepEqual([verdict, warnings ?? []], ["holds", late ? [warning] : []]);
    t.is(removeFaults(scenario).cases[0]!.lateHeals, undefined);
  });
}

for (const system of ["dynamodb", "dynamodb-partition", "mongodb", "postgres"]) {
  test(`a step-down counts the leaders of ${system}`, async (t) => {
    const faults = ["at: 1s, step-down: follower", "at: 2s, step-down: leader"];
    const { facts } = runFirst(await parse(faults, system, "duration: 3s"));
    t.like(facts!.faultEffects, [{ affected: 0 }, { affected: 1 }]);
  });
}

test("a fault that counts nothing leaves the history as it is", async (t) => {
  const hashHistory = async (disabled: boolean) => {
    const idle = [
      "crash: storage-a",
      "isolate: storage-a",
      "duplication: 50%",
      "torn-write: storage-b",
    ];
    const faults = idle.map((fault) => `at: 1.2s, ${fault}, for: 100ms, disabled: ${disabled}`);
    const scenario = await parse([crash, ...faults], "dynamodb", "duration: 3s");
    const { recording, fingerprints } = runScenario(scenario, {
      seed: 1,
      mode: "fast",
      record: false,
    });
    t.is(recording.result.cases[0]!.facts!.ineffectiveFaults, disabled ? undefined : idle.length);
    return fingerprints[0]!.parts.history;
  };
  t.is(await hashHistory(false), await hashHistory(true));
});

test("a fault that affects only some systems is a warning", async (t) => {
  const faults = ["at: 1s, clock-jump: clients-a, by: 1ms"];
  const { verdict, cases } = simulate(await parse(faults, "dynamodb, cassandra", expecting));
  t.is(verdict, "holds");
  t.regex(String(cases[0]!.warnings), /^A fault had no effect on dynamodb, because/);
  t.is(cases[1]!.warnings, undefined);
});

test("a search passes only if a fault has an effect on some seed", async (t) => {
  const search = async (fault: string) =>
    everySeedHolds(await parse([fault], "dynamodb-partition", expecting), { seeds: 6 });
  const results = await search("at: 1s, packet-loss: 5%, for: 100ms");
  t.deepEqual(new Set(results.map(({ cases }) => cases[0]!.facts!.ineffectiveFaults)).size, 2);
  await t.throwsAsync(search("at: 1s, step-down: follower"), {
    message: /no seed tested the faults: a fault had no effect/,
  });
});

test("buildScenario accepts a generated timeline with a redundant fault", (t) => {
  const faults = ["1s", "2s"].map((at) => ({ at, crash: "storage-b" }));
  const description = { systems: "dynamodb-partition", workload: { rate: "5/s" }, duration: "3s" };
  t.like(simulate(buildScenario({ ...description, faults })), {
    verdict: "holds",
    cases: [{ facts: { ineffectiveFaults: 1 } }],
  });
});

test("a restart ends a crash that has no end", async (t) => {
  const scenario = await parse([
    "at: 5s, crash: storage-a",
    "at: 8s, restart: storage-a",
    "at: 20s, crash: storage-b, for: 15s",
  ]);
  const { faults, measures, warnings } = runFirst(scenario);
  t.like(faults, [{ about: "storage-a-1", until: seconds(8) }, { about: "storage-b-1" }]);
  t.true(measures.longestOutage!.value < 4_000);
  t.is(warnings, undefined);
});

test("a restart finds a machine that crashed as the leader", async (t) => {
  const scenario = await parse(["at: 1s, crash: leader", "at: 4s, restart: storage-a, for: 1s"]);
  t.like(assembleFirst(scenario).schedule, { length: 1, 0: { until: seconds(5) } });
});

test("a restart of the next leader says that the crashed one stays down", async (t) => {
  const faults = ["at: 1s, crash: leader", "at: 6s, restart: leader"];
  const { warnings } = runFirst(await parse(faults, "dynamodb", "duration: 7s"));
  t.regex(String(warnings), /hit storage-[bc]-1, and storage-a-1 stayed down\. .* heal: leader/);
});

test("heal: leader brings back the machine that was the leader", async (t) => {
  const scenario = await parse(["at: 1s, crash: leader", "at: 6s, heal: leader"]);
  t.like(assembleFirst(scenario).schedule, [{ machine: "storage-a-1", until: seconds(6) }]);
});

test("index-leader works on every database of a file with an index [slow]", async (t) => {
  const table = "table: { indexes: [{ name: by-state, partitionKey: state }] }";
  const parseTarget = (target: string, systems: string) =>
    parse([`at: 1s, crash: "${target}"`], systems, table);
  await t.notThrowsAsync(parseTarget("index-leader", "dynamodb, mongodb, cassandra, postgres"));
  await t.throwsAsync(parseTarget("index-leader:by-stat", "mongodb"), {
    message: /^f\.yaml:5:.* the nearest is "by-state"/,
  });
});

test("the leader of a partition that has had no write hands over at a restart", async (t) => {
  const { result } = await runFile(`systems: dynamodb
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 1ms, restart: leader }]
duration: 1s
expect: { maxOutage: 300ms }`);
  t.is(result.verdict, "holds", result.sentence);
});

test("a misspelled follower with a number gets its name", async (t) => {
  await t.throwsAsync(runFile("systems: dynamodb\nfaults: [{ at: 1s, crash: folower-2 }]"), {
    message: /the nearest is "follower-2"/,
  });
});
