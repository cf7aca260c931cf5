import test from "ava";
import { client } from "../../../sim/client/client.ts";
import type { ClientSetup } from "../../../sim/client/client-state.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { runEachSystem, runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const site = "app: { nodes: 0, clients: 6 }";
const regions = "us-east-1: { clients: 0 }, us-west-2: { clients: 0 }";
const transactions =
  "workload: { rate: 10/s, requests: { put: 1, transact-add-one: 1 }, keys: 10k }";

const layouts = {
  "a global table": `topology: { regions: { ${regions}, ${site} } }\n${transactions}`,
  "a table with client failover": `topology: { regions: { ${site}, ${regions} }, clientFailover: { afterFailures: 3 } }`,
  "a strongly consistent table": `topology: { regions: { ${regions}, eu-west-1: { clients: 0 }, ${site} } }
table: { consistency: strong }`,
  "one Region": `topology: { regions: { ${site}, us-east-1: { clients: 0 } } }
table: { stream: new-image }`,
  "three zones": `topology: { zones: { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 0 }, ${site} } }`,
};

for (const [name, layout] of Object.entries(layouts))
  test(`a site has only clients, which share the first Region's load balancers: ${name}`, async (t) => {
    const file = await parseScenario(`systems: [dynamodb]\n${layout}`);
    const { deployment, placements } = prepare(file, { seed: 1, changes: {} })[0]!.assembled;
    t.deepEqual(
      deployment.machines.filter(
        ({ name, zone }) => zone.endsWith("app") && name !== `clients-${zone}`,
      ),
      [],
    );
    const entries = placements.flatMap(({ role, setup }) => {
      if (role !== client) return [];
      const { entry, routing } = setup as ClientSetup;
      if (routing) t.is(routing.endpoints[routing.home]!.entry, entry);
      return entry.replace("us_east_1-", "");
    });
    t.deepEqual(
      entries.sort(),
      [..."aabbcc"].map((zone) => `balancer-${zone}`),
    );
  });

const createFile = (roundTrip: string, more: string, routing = "") => `systems: [dynamodb]
topology:
  regions: { ${regions}, app: { nodes: 0, clients: 2 } }
  roundTrip: { app/us-east-1: ${roundTrip}, default: 70ms }
  ${routing}
${more}`;

test("a site's clients wait for their timeouts before they leave a failed Region [check]", async (t) => {
  const outage = `workload: { rate: 5/s, keys: 100 }
faults: [{ at: 2s, outage: us-east-1, for: 20s }]
duration: 25s
expect: { maxOutage: 3s }
cases:
  - name: default SDK
  - { name: ten seconds, client: { timeout: 10s } }
  - { name: one second, client: { timeout: 1s }, workload: { rate: 20/s } }`;
  const { result } = await runFile(
    createFile("10ms", outage, "clientFailover: { afterFailures: 3 }"),
  );
  t.deepEqual(
    result.cases.map(({ verdict }) => verdict),
    ["broken", "broken", "holds"],
  );
  const [unlimited, slow] = result.cases.map(({ measures }) => measures.longestOutage!.value);
  t.true(unlimited! > 19_000 && slow! > 10_000 && slow! < 15_000);
});

test("a transaction from a site takes one round trip to the Region [check]", async (t) => {
  const [run] = await runEachSystem(createFile("40ms", `${transactions}\nduration: 3s`));
  const latency = run!.metric("transactWriteLatencyP50");
  t.true(latency > 40 && latency < 60, String(latency));
});

test("a site's clients leave a failed load balancer for another of the Region [slow]", async (t) => {
  const crash = `workload: { rate: 20/s, writes: 100% }
client: { timeout: 1s }
faults: [{ at: 1s, crash: balancer-us-east-1-a, for: 12s }]
duration: 14s`;
  const [run] = await runEachSystem(createFile("10ms", crash));
  const failed = run!.attempts.filter(({ outcome }) => outcome !== "ok");
  t.true(failed.length > 0 && failed.at(-1)!.invoked < 7e6);
});
