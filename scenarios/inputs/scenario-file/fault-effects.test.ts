import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import { assembleFirst, runFirst } from "../../engine/runner/fault-timeline.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";

/** The first fault is on line 5, and the first leader is storage-a-1. */
async function parse(faults: readonly string[], systems = "dynamodb", rest = "duration: 40s") {
  const lines = faults.map((fault) => `  - { ${fault} }`);
  const text = [`systems: [${systems}]`, "workload: { rate: 10/s }", rest, "faults:", ...lines];
  text.push("topology: { placement: fixed }");
  const notes: string[] = [];
  const onNote = (note: string) => notes.push(note);
  return { scenario: await parseScenario(text.join("\n"), { name: "f.yaml", onNote }), notes };
}

const crash = "at: 1s, crash: storage-a, for: 5s";

for (const [faults, reason] of [
  [[crash, "at: 2s, crash: storage-a, for: 1s"], /storage-a-1 is already down/],
  [[crash, "at: 2s, pause: storage-a, for: 4s"], /already down/],
  [[crash, "at: 2s, restart: storage-a"], /already down .* expected heal/],
  [[crash, "at: 2s, step-down: storage-a"], /already down/],
  [[crash, "at: 2s, isolate: storage-a, for: 1s"], /on one side are down/],
  [[crash, "at: 7s, heal: all"], /the heal has no effect/],
  [[crash, "at: 2s, heal: leader"], /the heal refers to "leader", .* storage-a/],
  [[crash, "at: 1s, torn-write: storage-a, for: 5s"], /does not crash while it is active/],
  [[crash, "at: 0s, lost-unsynced-writes: storage-b"], /does not crash while it is active/],
  [["at: 1s, outage: b", "at: 2s, crash: storage-b"], /already down/],
  [["at: 1s, outage: b", "at: 2s, outage: b"], /zone b has no running machine/],
  [["at: 1s, pause: leader", "at: 1.1s, pause: leader"], /already paused/],
  [["at: 1s, slow-disk: routers"], /router-a-1 has no disk/],
  [["at: 1s, partition: [leader, storage-a]"], /all of its machines are on one side/],
  [["at: 1s, packet-loss: 5%, between: [leader, storage-a]"], /on one side/],
  [["at: 1s, clog: all, message: apend"], /kind "apend" is sent; the nearest is "append"/],
  [["at: 1s, clock-jump: clients-a, by: 1s"], /does not use its clients' clocks/],
  [["at: 1s, step-down: follower"], /storage-b-1 is not a leader at 1 s/],
  [["at: 1s, crash: index-leader"], /has no index: expected leader, or a line such as table:/],
] as const) {
  test(`rejects ${faults.join(" and then ")}`, async (t) => {
    const { message } = await t.throwsAsync(parse(faults));
    t.regex(message, new RegExp(`^f\\.yaml:${4 + faults.length}:\\d+: `));
    t.regex(message, reason);
  });
}

for (const faults of [
  [crash, "at: 2s, crash: storage-a, for: 10s"],
  [crash, "at: 6s, crash: storage-a, for: 1s"],
  [crash, "at: 2s, wipe: storage-a, for: 1s"],
  [crash, "at: 2s, clock-jump: storage-a, by: 1s"],
  ["at: 1s, torn-write: storage-a, for: 5s", crash],
  ["at: 1s, crash: router-a", "at: 2s, crash: routers"],
  ["at: 1s, step-down: storage-a"],
  ["at: 1s, packet-loss: 100%, message: append, between: [leader, follower], for: 1s"],
]) {
  test(`accepts ${faults.join(" and then ")}`, async (t) => {
    t.deepEqual((await parse(faults)).notes, []);
  });
}

test("an entry that affects only some systems or targets gets a note", async (t) => {
  const skew = await parse(["at: 1s, clock-jump: clients-a, by: 1s"], "dynamodb, cassandra");
  t.regex(skew.notes.join(), /f\.yaml:5:\d+: dynamodb: the clock-jump fault has no effect/i);
  const list = await parse([crash, "at: 2s, crash: [storage-a, storage-b], for: 1s"]);
  t.regex(list.notes.join(), /f\.yaml:6:.* storage-a-1 is already down/);
});

test("a fault on a kind of message that its links do not carry gets a warning", async (t) => {
  const entry = "at: 1s, clog: [clients-a, routers], message: append, for: 1s";
  const { warnings } = runFirst((await parse([entry], "dynamodb", "duration: 3s")).scenario);
  t.regex(String(warnings), /had no effect on dynamodb, because it changed no "append" message/);
});

test("a restart ends a crash that has no end", async (t) => {
  const { scenario } = await parse([
    "at: 5s, crash: storage-a",
    "at: 8s, restart: storage-a",
    "at: 20s, crash: storage-b, for: 15s",
  ]);
  const { faults, measures } = runFirst(scenario);
  t.like(faults, [{ about: "storage-a-1", until: seconds(8) }, { about: "storage-b-1" }]);
  t.true(measures.longestOutage!.value < 4_000);
});

test("a restart finds a machine that crashed as the leader", async (t) => {
  const { scenario } = await parse([
    "at: 1s, crash: leader",
    "at: 4s, restart: storage-a, for: 1s",
  ]);
  t.like(assembleFirst(scenario).schedule, { length: 1, 0: { until: seconds(5) } });
});

test("a restart of the next leader says that the crashed one stays down", async (t) => {
  const { notes } = await parse(["at: 1s, crash: leader", "at: 6s, restart: leader"]);
  t.regex(notes.join(), /with seed 1, this restarts storage-[bc]-1/);
  t.regex(notes.join(), /storage-a-1 stays down\. To bring it back, write heal: leader/);
});

test("heal: leader brings back the machine that was the leader", async (t) => {
  const { scenario } = await parse(["at: 1s, crash: leader", "at: 6s, heal: leader"]);
  t.like(assembleFirst(scenario).schedule, [{ machine: "storage-a-1", until: seconds(6) }]);
});

test("index-leader works on every database of a file with an index", async (t) => {
  const table = "table: { indexes: [{ name: by-state, partitionKey: state }] }";
  const parseTarget = (target: string, systems: string) =>
    parse([`at: 1s, crash: "${target}"`], systems, table);
  await t.notThrowsAsync(parseTarget("index-leader", "dynamodb, mongodb, cassandra, postgres"));
  await t.throwsAsync(parseTarget("index-leader:by-stat", "mongodb"), {
    message: /^f\.yaml:5:.* the nearest is "by-state"/,
  });
});
