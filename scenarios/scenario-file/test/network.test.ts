import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

test("Dynamo's timeouts follow the distance, unless the file sets them", async (t) => {
  const getPatience = async (lines: string) => {
    const { cases } = await parseScenario(`systems: [dynamo]\n${lines}`);
    return cases[0]!.system.settings.find(({ name }) => name === "peerTimeout")!.value;
  };
  const distant = "topology: { roundTrip: { a/c: 140ms } }";
  t.is(await getPatience(""), "50ms");
  t.is(await getPatience(distant), "308ms");
  t.is(await getPatience(`${distant}\nsettings: { peerTimeout: 70ms }`), "70ms");
});

test("Dynamo does not consider a healthy, distant node failed [slow]", async (t) => {
  const [run] = await runEachSystem(
    `systems: [dynamo:R2W2]
table: { name: Orders }
topology: { dataCenters: { east: { clients: 1 }, west: { nodes: 2 }, north: { nodes: 2, clients: 0 } }, roundTrip: 140ms }
workload: { rate: 30/s, requests: delete, keys: 200 }
duration: 45s
faults: [{ at: 23s, clog: [west, [north, east]], for: 2s }]`,
    1169,
  );
  t.deepEqual(run!.failures, []);
});

/** Returns the durations of a MongoDB client's reads, which never leave its zone. */
async function timeLocalReads(links: string, workload = "") {
  const [run] = await runEachSystem(`systems: [mongodb:local]
settings: { membersPerShard: 1 }
topology: { zones: [a], ${links} }
workload: { rate: 20/s, writes: 0%, items: 100, ${workload} }
duration: 1s
ending: { settle: 0s }`);
  const times = run!.attempts.map(({ invoked, completed }) => completed! - invoked);
  return { min: Math.min(...times), max: Math.max(...times) };
}

test("roundTripInZone and p99Ratio set the delay of messages and its spread", async (t) => {
  const near = await timeLocalReads("roundTripInZone: 10ms, p99Ratio: 1");
  const far = await timeLocalReads("roundTripInZone: 20ms, p99Ratio: 1");
  const spread = await timeLocalReads("roundTripInZone: 10ms, p99Ratio: 10");
  t.true(near.min >= 10_000 && far.min >= near.min + 10_000);
  t.true(near.max - near.min < 2_000);
  t.true(spread.max - spread.min > 10_000);
});

test("bandwidth delays a large response", async (t) => {
  const slow = await timeLocalReads("bandwidth: 10MB/s", "itemBytes: 100KB");
  const fast = await timeLocalReads("bandwidth: unlimited", "itemBytes: 100KB");
  t.true(slow.min > 9_000 && fast.min < 3_000);
});

test("invalid keys of links are rejected", async (t) => {
  for (const [topology, message] of [
    ["bandwidth: 100MB", /expected a bandwidth such as 100MB\/s/],
    ["bandwidth: 0MB/s", /expected a bandwidth such as 100MB\/s/],
    ["p99Ratio: 0.5", /invalid p99Ratio 0.5/],
    ["regions: [east, west], p99Ratio: 2", /p99Ratio applies only to the zones of one Region/],
  ] as const)
    await t.throwsAsync(parseScenario(`systems: [mongodb]\ntopology: { ${topology} }`), {
      message,
    });
});

test("prefixKeys puts the table's name before the keys of another database", async (t) => {
  const listKeys = async (prefixKeys: boolean) => {
    const [run] = await runEachSystem(`systems: [postgres]
table: { name: orders, prefixKeys: ${prefixKeys} }
workload: { rate: 20/s, keys: 1 }
duration: 1s`);
    t.deepEqual(run!.failures, []);
    return [...new Set(run!.attempts.map(({ key }) => key))];
  };
  t.deepEqual(await listKeys(false), ["key-0"]);
  t.deepEqual(await listKeys(true), ["orders/key-0"]);
});

test("a client gets its first response after a power loss [slow]", async (t) => {
  const runs =
    await runEachSystem(`systems: [postgresql:local, mysql:on, mongodb, cassandra:QUORUM, dynamo]
workload: { rate: [30/s:2s, 0/s:38s, 30/s] }
duration: 42s
faults: [{ at: 3s, outage: c, for: 2s }]`);
  for (const { name, attempts } of runs) {
    const later = attempts.filter(({ invoked }) => invoked > 5e6);
    t.deepEqual([...new Set(later.map(({ error }) => error))], [undefined], name);
  }
});

// The number of messages that carry each item.
const hopsByRequest = {
  get: { dynamodb: 3, dynamo: 3, "cassandra:ONE": 1, mongodb: 2, postgresql: 1, mysql: 1 },
  "transact-get": { dynamodb: 3, mongodb: 2, postgresql: 1 },
  scan: { dynamodb: 3, mongodb: 2, postgresql: 1 },
};

for (const [request, hops] of Object.entries(hopsByRequest)) {
  test(`bytesPerOperation includes the response to a ${request}`, async (t) => {
    const runs = await runEachSystem(`systems: [${Object.keys(hops).join(", ")}]
workload: { rate: 10/s, requests: ${request}, keys: 5, items: 5, itemBytes: 20KB }
duration: 3s`);
    for (const [index, minHops] of Object.values(hops).entries()) {
      const { name, metric } = runs[index]!;
      const bytes = metric("bytesPerOperation");
      t.true(bytes >= minHops * 19_000, `${name}: ${bytes}`);
    }
  });
}
