import test from "ava";
import { parse } from "yaml";
import type { LabEdit, LabLink, LabView } from "../../../../reports/browser/lab-protocol.ts";
import { copyScenarioFile } from "../../../../scenarios/scenario-file/copy.ts";
import { readCatalogText } from "../../../catalog/catalog-files.ts";
import { loadTestCatalog } from "./lab-catalog.test-helper.ts";
import { editScenarioText } from "./lab-edits.ts";
import { runLabRequest } from "./lab-request.ts";
import { renderLabTab } from "./lab-tab.ts";
import { playgroundPage } from "./page.ts";

const run = async (link: LabLink, ...edits: readonly LabEdit[]): Promise<LabView> =>
  runLabRequest({ link: { v: "4", seed: "1", ...link }, edits }, await loadTestCatalog());
const smallFile = (system: string) => `systems: [${system}]\nworkload: {rate: 2/s}\nduration: 8s\n`;
const listChoices = ({ controls }: LabView, name: string) =>
  controls[name]?.options.map(([value]) => value);

test("the page has both tabs and the lab", (t) => {
  const page = playgroundPage([], "");
  t.is(page.match(/role="tabpanel"/g)?.length, 2);
  t.true(page.includes(renderLabTab([]).markup));
});

test("edits keep comments, other keys and other systems", (t) => {
  const text = `# Mine
systems: [cassandra:ONE, mongodb]
client: {timeout: 5s} # patient
faults:
  - {at: 1s, crash: leader, for: 9s} # first
  - {at: 2s, pause: follower}
`;
  const edited = editScenarioText(text, [
    { kind: "levels", reads: "ONE", writes: "ALL" },
    { kind: "set", control: "keys", value: "5" },
    { kind: "heal", entry: '{"at":"1s","crash":"leader","for":"9s"}', at: 4_500_000 },
    // A fault that is healed at its start has no length.
    { kind: "heal", entry: '{"at":"2s","pause":"follower"}', at: 2_000_000 },
    { kind: "add", action: "isolate", target: "b", at: 0 },
  ]);
  t.is(
    edited,
    `# Mine
systems:
  - system: cassandra
    consistency: {writes: ALL, reads: ONE}
  - mongodb
client: {timeout: 5s} # patient
faults:
  - {at: 1s, crash: leader, until: 4.5s} # first
  - {at: 0s, isolate: b}
workload: {keys: 5}
`,
  );
});

test("an edit converts JSON to YAML, and Dynamo's quorum sizes leave with Dynamo", (t) => {
  const levels = editScenarioText('{"systems": "dynamo:R1W1"}', [
    { kind: "levels", reads: "1", writes: "3" },
  ]);
  t.is(
    levels,
    "systems:\n  - system: dynamo\n    settings: {writeQuorumSize: 3, readQuorumSize: 1}\n",
  );
  t.is(
    editScenarioText(levels, [{ kind: "set", control: "database", value: "cassandra" }]),
    "systems:\n  - system: cassandra\n    consistency: QUORUM\n",
  );
});

test("the picture has its name in the file, and a pause has its own color", async (t) => {
  const faults = "picture: partition\nfaults: [{at: 1s, pause: leader, for: 4s}]";
  const { controls, lanes } = await run({ file: smallFile("dynamodb") + faults });
  t.deepEqual(controls.picture!.options[1], [controls.picture!.value, "partition"]);
  const intervals = lanes.rows.flatMap((row) => (row.kind === "lane" ? row.intervals : []));
  const getTone = (label: string) => intervals.find((each) => each.label === label)!.tone;
  t.not(getTone("paused"), getTone("no leader"));
});

test("the short answer says that an expectation failed", async (t) => {
  const expected = "faults: [{at: 1s, crash: leader}]\nexpect: {maxOutage: 100ms}";
  const { headline } = await run({ file: smallFile("dynamodb-partition") + expected });
  t.regex(headline, /^Unexpected failure\. Writes/);
});

test("the cluster has each node's role, and the list names the machine behind a role", async (t) => {
  const faults =
    "faults: [{at: 2s, crash: leader, for: 4s}, {at: 7s, pause: [storage-b, storage-c]}]";
  const view = await run({ file: smallFile("dynamodb-partition") + faults });
  const listRoles = (at: number) =>
    view.nodes.map(({ statuses }) => statuses.findLast(({ from }) => from <= at)?.text);
  t.deepEqual(listRoles(1e6), ["leader", "follower", "follower"]);
  t.deepEqual(listRoles(2e6), ["down", "follower", "follower"]);
  t.true(listRoles(5.9e6).includes("leader"));
  t.deepEqual(listRoles(7e6), ["follower", "paused", "paused"]);
  t.regex(view.html.faults, /storage-a crashed from 2\.0\ss to 6\.0\ss/);
  t.regex(view.html.faults, /storage-b, storage-c paused from 7\.0\ss to the end/);
  t.deepEqual(listChoices(view, "read-level"), ["strong", "eventual"]);
  t.is(view.controls["write-level"], undefined);
});

test("the levels are those of each driver", async (t) => {
  const cassandra = await run({ file: smallFile("cassandra:ALL+ONE") });
  t.like(cassandra.controls, { "write-level": { value: "ALL" }, "read-level": { value: "ONE" } });
  t.regex(cassandra.html.cluster, /has no elected leader/);
  t.true(listChoices(cassandra, "write-level")!.includes("ANY"));
  t.false(listChoices(cassandra, "read-level")!.includes("ANY"));
  const dynamo = await run({ file: smallFile("dynamo:R1W1") });
  t.like(dynamo.controls, { "write-level": { value: "1" }, "read-level": { value: "1" } });
  t.deepEqual(listChoices(dynamo, "read-level"), ["1", "2", "3"]);
});

const system = "systems: [dynamodb]\n";
for (const [state, message] of [
  [{ file: `${system}duration: 31min` }, /^lab\.yaml:2:11: .* at most 30min/],
  [{ file: `${system}vary: {leaderLease: [1s, 2s]}` }, /vary lists .* use npx quorate run/],
  [{ file: `${system}workload: {rate: 1000/s}\nduration: 2min` }, /120,000 requests.* 100,000/],
  [{ file: "systems: [dynamo, mongodb]\nworkload: {rate: 2000/s}" }, /120,000 requests/],
  [{ file: `${system}topology: {zones: {a: 20, b: 10, c: 1}}` }, /31 nodes.* at most 30/],
  [{ file: `${system}#${"x".repeat(262_144)}` }, /at most 256 KB/],
  [{ file: `${system}faults: faults.json` }, /^lab\.yaml:2:9: faults refers to the file/],
  [{ file: `${system}workload: {log: day.csv}` }, /refers to the file "day\.csv"/],
  [{ file: `${system}duraton: 1s` }, /^lab\.yaml:2:1: .*did you mean duration/],
  [{ file: system, seed: "-1" }, /the seed is "-1"/],
  [{ scenario: "leader-crush" }, /did you mean leader-crash/],
  [{ scenario: "constructor" }, /unknown scenario/],
  [{ scenario: "leader-crash", cuts: "x@1" }, /invalid cuts "x@1"/],
  [{ scenario: "leader-crash", cuts: "a@soon" }, /invalid cuts "a@soon"/],
  [{ scenario: "leader-crash", faults: "{" }, /expected a JSON list/],
  [{ scenario: "leader-crash", lease: "long" }, /leaderLease/],
] as const) {
  test(`invalid input is rejected: ${JSON.stringify(state).slice(0, 90)}`, async (t) => {
    await t.throwsAsync(run(state), { message });
  });
}

test("an edit that makes the file invalid is rejected without a position", async (t) => {
  const file = `${smallFile("dynamodb")}faults: [{at: 5s, crash: storage-a}]`;
  await t.throwsAsync(run({ file }, { kind: "set", control: "duration", value: "4s" }), {
    message: /^cannot apply the change: the fault starts at 5s/,
  });
});

test("the write levels are those that the database and its cluster have", async (t) => {
  const mysql = await run({ file: smallFile("mysql:on") });
  t.deepEqual(mysql.controls["write-level"]?.options, [
    ["local", "asynchronous"],
    ["on", "semisynchronous"],
  ]);
  const mongodb = await run({ file: smallFile("mongodb:majority") });
  const counts = listChoices(mongodb, "write-level")?.filter((level) => level.startsWith("w:"));
  t.deepEqual(counts, ["w:0", "w:1", "w:2", "w:3"]);
});

test("a file with cases runs without controls, and a new fault joins the first case's own [slow]", async (t) => {
  const cases = "cases: [{name: one, system: dynamo, faults: []}, {name: two, system: cassandra}]";
  const file = `workload: {rate: 2/s}\nduration: 2s\n${cases}\n`;
  t.deepEqual((await run({ file })).controls, {});
  const view = await run({ file }, { kind: "add", action: "crash", target: "storage-a", at: 0 });
  t.is(view.faults.length, 1);
  t.deepEqual(
    parse(view.state.file!).cases.map(({ faults }: { faults?: [] }) => faults?.length),
    [1, undefined],
  );
});

const scenarios = new URL("../../../../scenarios/catalog/", import.meta.url);
const readTopic = async (name: string) => (await readCatalogText({ scenarios }, name))!;

test("a topic opens without its bounds, so another rate is no failure [slow]", async (t) => {
  const text = copyScenarioFile(await readTopic("hot-partition-throttling"));
  const { headline, html } = await run({ file: text.replace("rate: 40/s", "rate: 100/s") });
  t.regex(headline, /7\d(\.\d)?\s%.* throttled/);
  t.notRegex(html.result, /Unexpected failure/);
});

test("a click crashes a node of a topic, whose answer then no longer applies [slow]", async (t) => {
  const edit = { kind: "add", action: "crash", target: "storage-a-1", at: 2_000_000 } as const;
  const file = copyScenarioFile(await readTopic("leader-election"));
  const { faults, headline, html } = await run({ file }, edit);
  t.is(faults.length, 2);
  t.notRegex(headline, /leader's crash left/);
  t.notRegex(html.result, /Unexpected failure/);
});

test("after a click, the answer is about the shown case, and a note names the other changed one [slow]", async (t) => {
  const edit = { kind: "add", action: "crash", target: "leader", at: 1_000_000 } as const;
  const { headline, html } = await run({ scenario: "gsi-lag" }, edit);
  t.regex(headline, /^Writes .*unavailable .*\(case: healthy GSI\)$/);
  t.regex(html.notes, /show the case “healthy GSI”\. A click also changes “GSI with 10\sWCU”\./);
});

const withControls = `${smallFile("dynamodb")}faults: [{at: 1s, crash: leader, for: 2s}]
controls:
  down: {set: faults.0.for, values: [2s, 4s]}
  rate: {set: workload.rate, values: [2/s, 1/s, 50000/s]}
`;

test("a control changes the run, and is removed with the fault that it sets [slow]", async (t) => {
  const state = { file: withControls, set: "down=4s&rate=1/s" };
  const { faults, state: opened, choices } = await run(state);
  t.is(faults[0]!.until, 5_000_000);
  t.like(parse(opened.file!), { workload: { rate: "1/s" }, faults: [{ for: "4s" }] });
  t.regex(choices, /value="4s"[^>]* checked/);
  const healed = await run(state, { kind: "heal", entry: faults[0]!.entry, at: 4_000_000 });
  t.is(healed.faults[0]!.until, 4_000_000);
  t.is(parse(healed.state.file!).workload.rate, "1/s");
  t.notRegex(healed.choices, /down/);
  for (const [set, message] of [
    ["rat=1/s", /unknown control "rat": did you mean rate/],
    ["rate=50000/s", /at most 100,000/],
  ] as const)
    await t.throwsAsync(run({ ...state, set }), { message });
});
