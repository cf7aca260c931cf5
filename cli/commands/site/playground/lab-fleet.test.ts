import test from "ava";
import type { LabEdit, LabView } from "../../../../reports/browser/lab-protocol.ts";
import { runLabRequest } from "./lab-request.ts";

const run = (file: string, ...edits: readonly LabEdit[]): Promise<LabView> =>
  runLabRequest({ link: { v: "4", seed: "1", file }, edits }, {});
const createFile = (rest: string, duration = "4s") =>
  `systems: [dynamodb]\nworkload: {rate: 5/s, keys: 5}\nduration: ${duration}\n${rest}`;

/** Maps each node that is not a spare to its replicas at this time. */
function listReplicas({ nodes }: LabView, seconds: number): Record<string, string> {
  const entries = nodes.map(({ name, statuses }) => {
    const { replicas } = statuses.findLast(({ from }) => from <= seconds * 1e6)!;
    return [name.replace("storage-", ""), replicas!.map(({ text }) => text).join(", ")];
  });
  return Object.fromEntries(entries.filter(([, text]) => text !== ""));
}

const findHolders = (view: LabView, seconds: number, text: string): readonly string[] =>
  Object.entries(listReplicas(view, seconds)).flatMap(([node, all]) =>
    all.split(", ").includes(text) ? [node] : [],
  );

test("a small table has three replicas among spare nodes, and a description", async (t) => {
  const view = await run(createFile("faults: [{at: 1s, pause: storage-c, for: 1s}]", "3s"));
  t.is(view.nodes.length, 12);
  t.deepEqual(listReplicas(view, 0), { "a-1": "P1 leader", "b-1": "P1", "c-1": "P1" });
  t.regex(view.html.notes, /an on-demand table with 1 partition/);
  t.deepEqual(view.faults[0]!.places, ["storage-c-1", "storage-c"]);
});

test("the cluster follows a failover and the replacement of a replica [slow]", async (t) => {
  const lines = "topology: {placement: fixed}\nfaults: [{at: 1s, crash: leader}]";
  const view = await run(createFile(lines, "12s"));
  t.deepEqual(findHolders(view, 1.5, "P1 leader"), []);
  t.regex(findHolders(view, 4, "P1 leader").join(), /^[bc]-1$/);
  const [, added] = /storage-(a-\d) replaced storage-a-1 as a replica of P1/.exec(view.html.notes)!;
  t.deepEqual(Object.keys(listReplicas(view, 11.9)), [added, "b-1", "c-1"]);
  t.regex(view.html.faults, /storage-a-1 \(the leader\) crashed from 1\.0\ss to the end/);
});

test("an isolated leader of an idle partition stops counting as its leader [slow]", async (t) => {
  const file = `systems: [dynamodb]\ntable: {}\nworkload: {rate: 1/s, keys: 1}\nduration: 8s\n`;
  const before = await run(file);
  for (const name of ["P1", "P2", "P3", "P4"]) {
    const [leader] = findHolders(before, 1, `${name} leader`);
    const view = await run(file, {
      kind: "add",
      action: "isolate",
      target: `storage-${leader}`,
      at: 1e6,
    });
    const after = findHolders(view, 5, `${name} leader`);
    t.true(after.length === 1 && after[0] !== leader, name);
  }
});

test("a split adds a partition on the nodes of its parent [slow]", async (t) => {
  const view = await run(`systems: [dynamodb]
table: {partitions: 1, wcu: 1000, rcu: 1}
workload: {rate: 50/s, writes: 100%, keys: 1000, itemBytes: 19KB, items: 0}
settings: {splitUtilizationThreshold: 0.05, splitTriggerDelay: 2s, minSplitDuration: 1s, maxSplitDuration: 1s, splitCheckInterval: 1s}
duration: 20s`);
  const at = Number(/At ([\d.]+)\ss, P1\.1 split from P1\./.exec(view.html.notes)![1]);
  t.notRegex(Object.values(listReplicas(view, at - 0.2)).join(), /P1\.1/);
  t.is(findHolders(view, at + 1, "P1.1 leader").length, 1);
  t.is(findHolders(view, at + 1, "P1.1").length, 2);
});

test("a GSI appears when it is added, and every entry of the timeline is listed", async (t) => {
  const faults = `faults:
  - {at: 1s, add-index: {partitionKey: day, partitions: 1}}
  - {at: 2s, crash: routers}
  - {at: 2.5s, heal: all}
  - {at: 3s, step-down: index-leader}`;
  const view = await run(createFile(faults, "5s"));
  t.deepEqual(findHolders(view, 0.9, "GSI P1 leader"), []);
  const [first] = findHolders(view, 1, "GSI P1 leader");
  const [second] = findHolders(view, 4.9, "GSI P1 leader");
  t.true(first !== undefined && second !== undefined && first !== second);
  t.is(view.faults.length, 4);
  t.regex(view.html.faults, /add-index: \{partitionKey: day/);
  t.regex(view.html.faults, /router-c-1 \(every request router\) crashed from 2\.0\ss to 2\.5\ss/);
  t.true(view.html.faults.includes(`storage-${first} asked to step down`));
});

for (const key of ["topology", "table"]) {
  test(`the reader accepts the target of each button of ${key}.regions [slow]`, async (t) => {
    const file = createFile(`${key}: {regions: [us-east-1, eu-west-1]}`);
    const { html, nodes, lanes } = await run(file);
    t.is(nodes.length, 24);
    t.regex(JSON.stringify(lanes), /Leader of each partition in eu-west-1/);
    const targets = [...html.cluster.matchAll(/data-place="([^"]+)"/g)].map(([, name]) => name!);
    t.is(targets.length, 1 + 2 + 6 + 24);
    const faults = targets.map((isolate, index) => ({
      at: `${index + 1}00ms`,
      isolate,
      for: "50ms",
    }));
    const view = await run(`${file}\nfaults: ${JSON.stringify(faults)}`);
    t.deepEqual(
      targets.filter((target, index) => !view.faults[index]!.places.includes(target)),
      [],
    );
    t.regex(view.html.faults, />Region eu-west-1 partitioned from/);
  });
}
