import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

test("Dynamo's timeouts follow the distance, unless the file sets them", async (t) => {
  const getPatience = async (lines: string, localTimeouts = false) => {
    const { cases } = await parseScenario(`systems: [dynamo]\n${lines}`, { localTimeouts });
    return cases[0]!.system.settings.find(({ name }) => name === "patience")!.value;
  };
  const distant = "topology: { roundTrip: { a/c: 140ms } }";
  t.is(await getPatience(""), "50ms");
  t.is(await getPatience(distant), "308ms");
  t.is(await getPatience(`${distant}\nsettings: { patience: 70ms }`), "70ms");
  t.is(await getPatience(distant, true), "50ms");
});

test("Dynamo does not consider a healthy, distant node failed", async (t) => {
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

test("a client gets its first response after a power loss", async (t) => {
  const runs = await runEachSystem(`systems: [postgresql:local, mysql, mongodb, cassandra, dynamo]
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
