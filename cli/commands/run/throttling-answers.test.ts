/** The limits, outages and losses that the output of a scenario file names. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function print(t: ExecutionContext, file: string, command = "run", seed = 1) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), file);
  const { out, err } = await type(...command.split(" "), "a.yaml", `--seed=${seed}`, "--no-report");
  t.not(out, "", err);
  return out.replaceAll(/\s+/g, " ");
}

/** Keeps the exact run that found a defect. */
const fixedTopology = "topology: { timerPhases: fixed, placement: fixed }\n";

const createStrongFile = (rcu: number, more = "") => `systems: dynamodb
table: { sortKey: day, regions: [us-east-1, us-west-2, us-east-2], consistency: strong, witness: us-east-2, wcu: 100, rcu: ${rcu}${more} }
workload: { rate: 30/s, keys: 10, reads: strong }
duration: 10s
`;

test("a plan divides strong reads among the Regions that have clients", async (t) => {
  t.regex(await print(t, createStrongFile(20), "plan"), /answer: Yes\./);
  t.regex(await print(t, createStrongFile(8), "plan"), /needs 10\.5 RCU and has 8/);
  t.regex(await print(t, createStrongFile(20, ", allRegions: false"), "plan"), /needs 21 RCU/);
});

test("a run does not compare the reads of all Regions with one Region's capacity [slow]", async (t) => {
  const fault = "faults: [{ at: 2s, isolate: us-west-2, for: 6s }]";
  const isolated = await print(t, createStrongFile(20) + fault, "run --verbose", 92025);
  t.regex(isolated, /throttling reads at the fallback rate .* about 1\d RCU/);
  t.regex(isolated, /note The table serves all /);
  const healthy = await print(t, createStrongFile(15));
  t.regex(healthy, /the table sustains this load.*outcome: ●/);
});

test("a yes that depends on retries names the overload [slow]", async (t) => {
  const file = `systems: dynamodb
table: { partitionKey: id, sortKey: day, indexes: [{ name: by-state, partitionKey: state }], wcu: 10..200, indexWarmRcu: 18000 }
workload: { rate: 5..33/s, requests: { query: 1, read-then-put: 2, get: 1 }, keys: 200, shards: 4, sortKeys: time, attributes: { state: 3 }, index: by-state, length: 11s }
faults: [{ at: 1s, outage: b, for: 5s }]`;
  t.regex(
    await print(t, file, "run --verbose", 92012),
    /note .* only with retries: .* 10 RCU, .* about 24 RCU\. That rate cannot last/,
  );
});

test("the answer starts with the limit that throttled the most", async (t) => {
  const file = `systems: dynamodb
table: { wcu: 1, rcu: 20 }
workload: { rate: 10/s, requests: { transact-get: 2, scan: 1, read-then-put: 2 }, itemBytes: 3KB, keys: sequential:40, segments: 3, reads: strong }
duration: 8s
client: { attempts: 1 }`;
  const out = await print(t, file, "run --verbose", 92023);
  t.regex(out, /were throttled, [^:]*: table my-table needs \d+ RCU .* In addition, [^.]* 12 WCU/);
  t.notRegex(out, /The main limit/);
});

for (const [request, access, unit] of [
  ["transact-get", "reads", "RCU"],
  ["transact-put", "writes", "WCU"],
]) {
  test(`a workload of only ${request} names its limit [check]`, async (t) => {
    const file = `systems: dynamodb
table: { wcu: 20, rcu: 20 }
workload: { rate: 20/s, requests: { ${request}: 1 }, keys: 200 }
duration: 4s`;
    const row = `throttling ${access} at the table's provisioned capacity of 20 ${unit}, .* about \\d+ ${unit}`;
    t.regex(await print(t, file), new RegExp(row));
  });
}

test("overlapping losses are not shown as a breakdown", async (t) => {
  const file = `systems: dynamodb
table: { regions: [us-east-1, us-west-2] }
workload: { rate: 40/s, requests: { read-then-put: 1 }, keys: 3 }
duration: 3s`;
  t.regex(
    await print(t, file),
    /updates lost \(.*can overlap with this one: .*\d+ writes overwritten/,
  );
});

const createWipeFile = (at: string) => `systems: cassandra
settings: { gossipSettleRounds: 0 }
workload: { rate: 50/s, writes: 1, keys: 3 }
duration: 4s
faults:
${["a", "b", "c"].map((zone) => `  - { at: ${at}, wipe: storage-${zone}, for: 200ms }`).join("\n")}
`;

test("a bound on lost writes is unknown if unchecked writes could exceed it", async (t) => {
  const bound = (max: number) =>
    print(t, `${createWipeFile("1s")}expect: { metrics: { lost: { max: ${max} } } }`);
  t.regex(
    await bound(0),
    /verdict: unknown .*measured 0 to \d+, expected at most 0, but the survival of/,
  );
  t.notRegex(await bound(1_000), /but the survival/);
});

test("initial items are not counted as acknowledged writes", async (t) => {
  const file = createWipeFile("3s").replace("writes: 1, keys: 3", "keys: 100, items: 100");
  t.regex(
    await print(t, `${file}expect: { holds: acknowledged-writes-survive }`),
    /lost \d+ among \d\d acknowledged writes and \d+ preloaded items/,
  );
});

test("throttling names a changed capacity, and comes before outages [slow]", async (t) => {
  const file = `systems: [ { system: dynamodb, label: mine } ]
table: { ttl: until, wcu: 1, updateTable: 2s:150/50 }
workload: { rate: 10/s, requests: { delete: 2, transact-add-one: 1 }, itemBytes: 20KB, keys: 3, attributes: { until: 2s } }
duration: 16s
client: { timeout: 5s }
faults:
  - { at: 1s, crash: leader, for: 1s }
  - { at: 8s, crash: routers, until: 10s }
settings: { leadershipTransfer: false, capacityUpdateDelay: 1s, maxTtlDeletionDelay: 2s, ttlScanInterval: 1s }`;
  const out = await print(t, file, "run --verbose", 93025);
  t.regex(
    out,
    /capacity of 1 WCU and later 150 WCU.*outcome: ▲ [\d.]+ % of requests throttled, [^:]*writes unavailable for 1\.81 s/,
  );
  t.regex(out, /has 1 provisioned\. Throttling continued after that limit changed to 150 WCU/);
  // One write of this zone waited while its others were throttled.
  t.regex(out, /writes from zone b unavailable for 3\.18 s/);
});

test("a slowdown without a troubled write is no outage [slow]", async (t) => {
  const file = `systems: [ dynamodb ]
table: { sortKey: day, regions: [ us-east-1, us-west-2 ], partitions: 1, stored: 25GB }
workload: { rate: 5..30/s, requests: { add-one: 3, get: 2 }, keys: 200, sortKeys: time, reads: strong }
duration: 24s
faults:
  - { at: 2s, clock-jump: leader, by: -3s }
  - { at: 13s, priorities: [ us-west-2, us-east-1 ] }
settings: { leadershipTransfer: false }`;
  const out = await print(t, fixedTopology + file, "run", 93035);
  t.regex(out, /outcome: ▲ Requests waited up to 353 ms;/);
});

test("repeated read outages are counted if writes are rare", async (t) => {
  const file = `systems: [ { system: mongodb:w:1+local, label: mine } ]
table: { indexes: [ { name: by-state, partitionKey: state, projection: [ note ] } ], stored: 25GB }
topology: { zones: { a: {}, b: { nodes: 2, clients: 1 }, c: { priority: 2 } }, leader: b }
workload: { rate: 2/s, keys: 3, shards: 4, attributes: { state: 3 } }
duration: 45s
client: { timeout: 300ms }
picture: lag
faults:
  - { at: 1s, crash: leader, for: 30s }`;
  const out = await print(t, file, "run", 93039);
  t.regex(out, /reads unavailable for 10\.9 s to 13\.1 s \(longest of 2 outages, /);
});

test("two failovers are two read outages, and not a slowdown [slow]", async (t) => {
  const file = `systems: [ mongodb ]
workload: { rate: "40/s:2s,10/s", itemBytes: 200B, keys: sequential:40, reads: eventual, clients: 12 }
duration: 45s
faults:
  - { at: 1s, slow-disk: followers, for: 7s }
  - { at: 16s, crash: leader, until: 17s }
  - { at: 30s, crash: leader, for: 2s }`;
  const out = await print(t, fixedTopology + file, "run", 93046);
  t.regex(out, /reads unavailable for 10\.4 s \(longest of 2 outages, /);
  t.notRegex(out, /faults raised/);
});

test("the outcome gives the share of a failure that affected under half of the requests [slow]", async (t) => {
  const file = `systems: [ cassandra ]
table: { indexes: [ { name: by-state, partitionKey: state, sortKey: total } ], stream: keys-only }
workload: { rate: 10/s, requests: { transact-add-one: 2, put: 1, put-if-absent: 2 }, keys: 3, items: 0, attributes: { state: zipf:0.99:10 } }
duration: 45s
faults:
  - { at: 2s, crash: followers, for: 12s }`;
  const out = await print(t, fixedTopology + file, "run", 93030);
  t.regex(out, /rejected \([^)]* does not support.*outcome: .*36\.3 % of requests rejected/);
});
