import test from "ava";
import { formatPlanAnswer } from "../../properties/capacity/capacity-answer.ts";
import { itemKey } from "../../sim/parts/items/primary-key.ts";
import { planCapacity } from "../capacity/plan/plan.ts";
import { runEachSystem } from "../scenario-file/run-file.test-helper.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { drawPlacement } from "./placement.ts";
import { listTargets } from "./runner/fault-timeline.test-helper.ts";
import { prepare } from "./runner/prepare/prepare.ts";

const seeds = Array.from({ length: 200 }, (_, index) => index + 1);

/** True if three of five shards share one of four partitions, as in 424 of 1,024 placements. */
function isCrowded(seed: number): boolean {
  const { keySalt } = drawPlacement({ placement: "random" }, seed);
  const partitions = [0, 1, 2, 3, 4].map(
    (shard) => Number.parseInt(itemKey(`key-0.${shard}`, undefined, keySalt)[0]!, 16) >> 2,
  );
  return partitions.some((one) => partitions.filter((other) => other === one).length >= 3);
}

test("about 41% of seeds put three of five shards on one partition", (t) => {
  const share = seeds.filter(isCrowded).length / seeds.length;
  t.true(share >= 0.3 && share <= 0.52, String(share));
});

test("a run and a plan throttle five shards only if the seed crowds them [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { partitionKey: key }
client: { attempts: 1 }
workload: { rate: 100/s, requests: put, itemBytes: 20KB, keys: 1, shards: 5 }
duration: 10s`;
  const load = { rate: "100/s", requests: "put", itemBytes: "20KB", keys: "1", shards: "5" };
  for (const seed of [seeds.find(isCrowded)!, seeds.find((each) => !isCrowded(each))!]) {
    const [run] = await runEachSystem(file, seed);
    t.is(run!.metric("requestsServed") < 1, isCrowded(seed));
    const plan = planCapacity({ load, seed });
    t.is(plan.throttledRequests > 0, isCrowded(seed));
    t.true(Math.abs(plan.placementRisk! - 424 / 1_024) < 0.04);
    t.regex(formatPlanAnswer(plan).sentence, /% of the possible placements/);
  }
});

const leaderBased = "systems: [dynamodb, dynamodb-partition, mongodb, postgres]";
const rings = "systems: [dynamo, cassandra]";
for (const [text, fault, zones] of [
  [leaderBased, "", /^abc$/],
  [rings, "", /^abc$/],
  [`${rings}\ntopology: { placement: fixed }`, "", /^.$/],
  [`${leaderBased}\ntopology: { placement: fixed }`, "", /^a$/],
  [`${leaderBased}\ntopology: { leader: b }`, "", /^b$/],
  [leaderBased, "{ at: 1s, crash: storage-b }", /^a$/],
  [`${leaderBased}\ntopology: { placement: random }`, "{ at: 1s, isolate: b }", /^abc$/],
  ["systems: [mongodb, postgres]\ntopology: { regions: [x, y, z] }", "", /^x$/],
] as const) {
  test(`initial leaders of ${JSON.stringify(text + fault)}`, async (t) => {
    const file = await parseScenario(
      `${text}\nduration: 2s\nfaults: [{ at: 10ms, crash: "leader:key-0" }, ${fault}]`,
    );
    const runs = seeds.slice(0, 12).map((seed) => prepare(file, { seed, changes: {} }));
    for (const position of file.cases.keys()) {
      const crashes = runs.map((run) => run[position]!.assembled.schedule[0]!);
      const found = crashes.map((crash) =>
        "machine" in crash ? crash.machine.split("-")[1]! : "",
      );
      t.regex([...new Set(found)].sort().join(""), zones);
    }
  });
}

for (const [name, text] of Object.entries({
  "indexes and transactions": `systems: [dynamodb]
table: { sortKey: at, stream: true, indexes: [{ name: by-state, partitionKey: state, coverage: 0.5 }] }
workload: { rate: 40/s, keys: 8, requests: { get: 1, put: 2, query: 1, scan: 1, transact-get: 1, transact-put: 1 } }`,
  "GSI queries": `systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state, coverage: 0.5 }] }
workload: { rate: 40/s, keys: 20, index: by-state, attributes: { state: 3 }, requests: { put: 1, query: 1 } }`,
  "a global table": `systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, keys: 8 }`,
  "rings and shards": `systems: [dynamo, cassandra:QUORUM, { system: mongodb:majority+linearizable, settings: { shards: 2 } }]
topology: { zones: { a: 2, b: 2, c: 2 } }
workload: { rate: 20/s, keys: 20, items: 20 }`,
  "scans of shards": `systems: [{ system: mongodb:majority+linearizable, settings: { shards: 2 } }]
topology: { zones: { a: 2, b: 2, c: 2 } }
workload: { rate: 20/s, keys: 20, items: 20, requests: { put: 1, scan: 1 } }`,
})) {
  test(`checks follow the placement of ${name} [check]`, async (t) => {
    for (const run of await runEachSystem(`${text}\nduration: 3s`)) {
      t.deepEqual(run.failures, []);
      t.true(run.metric("requestsServed") > 0.9);
    }
  });
}

test("a file is accepted if its faults take effect with the fixed placement [slow]", async (t) => {
  const text = `systems: [dynamodb]
table: { partitions: 4 }
workload: { rate: 10/s }
duration: 4s
faults: [{ at: 1s, torn-write: "leader:key-0" }, { at: 2s, crash: "leader:KEY", for: 1s }]`;
  const hitsOneMachine = async (file: string) =>
    new Set(listTargets(await parseScenario(file))).size === 1;
  let rescued = 0;
  for (let key = 1; key <= 12; key += 1) {
    const file = text.replace("KEY", `key-${key}`);
    const withFixed = await hitsOneMachine(`${file}\ntopology: { placement: fixed }`);
    const withRandom = await hitsOneMachine(`${file}\ntopology: { placement: random }`);
    const { topology } = await parseScenario(file);
    const { placement } = topology.probePlacement!().changes ?? topology;
    t.is(await hitsOneMachine(file), withFixed || withRandom);
    t.is(placement, withFixed && !withRandom ? "fixed" : "random");
    if (placement === "fixed") rescued += 1;
  }
  t.true(rescued > 0);
});
