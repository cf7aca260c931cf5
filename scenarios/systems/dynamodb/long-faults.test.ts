import test from "ava";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { oneWayPartition } from "../../../sim/faults/one-way-cut.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { runScenario } from "../../engine/run.ts";
import type { Scenario } from "../../engine/scenario.ts";
import { dynamodb, fleet } from "../dynamodb.ts";

interface Deployment {
  readonly system: ReturnType<typeof fleet>;
  readonly table?: string;
}

const createFleet = (): Deployment => ({
  system: fleet({ tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1 }] }),
  table: "orders",
});

/** Runs writes from zone c. The first leader is in zone a. */
function run({ system, table }: Deployment, overrides: Partial<Scenario>, seed = 1) {
  const workload = openLoop({
    arrivals: poisson({ perSecond: 10 }),
    keys: uniformKeys({ keys: 20 }),
    writes: 1,
    reads: "strong",
    ...(table && { table }),
  });
  const scenario: Scenario = {
    name: "long-fault",
    question: "Do writes resume during the fault?",
    source: "a test",
    claims: [],
    seeds: { first: 1, count: 1 },
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 3, clients: 0 })),
      ...region,
    },
    tenants: [{ name: "app", zones: { c: 1 }, workload }],
    faults: [],
    duration: seconds(15),
    cases: [{ system, expect: [] }],
    ...overrides,
  };
  const options = { seed, mode: "fast", record: false } as const;
  const { verdict, sentence, cases } = runScenario(scenario, options).recording.result;
  return { verdict, sentence, value: (name: string) => cases[0]!.measures[name]!.value };
}

const deployments = {
  "a standalone group": () => ({ system: dynamodb({ firstLeader: "a" }) }),
  "a fleet": createFleet,
};

for (const [name, deploy] of Object.entries(deployments)) {
  test(`${name} replaces a leader that can send but not receive`, (t) => {
    const links = { senders: ["storage-b", "storage-c"], receivers: ["storage-a"] };
    const faults = [oneWayPartition({ ...links, from: seconds(2), until: seconds(13) })];
    const { verdict, sentence, value } = run(deploy(), { faults });
    t.is(verdict, "holds", sentence);
    t.is(value("failovers"), 1);
    // The lease expires within 2 s, detection takes 1.25 s, and the new leader waits for 2 s.
    t.true(value("longestOutage") < 5_500, `${value("longestOutage")} ms`);
  });
}

test("a group survives a zone outage after an earlier outage of another zone [slow]", (t) => {
  for (const seed of [1, 2, 3, 4]) {
    const faults = [
      zoneOutage({ zone: "a", from: seconds(2), until: seconds(20) }),
      zoneOutage({ zone: "b", from: seconds(30), until: seconds(45) }),
    ];
    const { verdict, sentence, value } = run(
      createFleet(),
      { faults, duration: seconds(50) },
      seed,
    );
    t.is(verdict, "holds", sentence);
    t.true(value("longestOutage") < 4_000, `seed ${seed}: ${value("longestOutage")} ms`);
  }
});

for (const logReplicas of [true, false]) {
  test(`one zone alone acknowledges no write, with logReplicas ${logReplicas}`, (t) => {
    const tables = [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1 }] as const;
    const system = fleet({ tables, logReplicas });
    const faults = [
      zoneOutage({ zone: "a", from: seconds(2), until: seconds(28) }),
      zoneOutage({ zone: "b", from: seconds(18), until: seconds(28) }),
    ];
    const overrides = { faults, duration: seconds(35) };
    const { verdict, sentence, value } = run({ system, table: "orders" }, overrides);
    t.is(verdict, "holds", sentence);
    t.true(value("longestOutage") >= 10_000, `${value("longestOutage")} ms`);
  });
}
