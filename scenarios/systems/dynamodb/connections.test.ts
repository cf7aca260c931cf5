import test from "ava";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { kill } from "../../../sim/faults/kill.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { restart } from "../../../sim/faults/restart.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { runScenario } from "../../engine/run.ts";
import type { Scenario } from "../../engine/scenario.ts";
import { dynamodb, fleet } from "../dynamodb.ts";

const deployments = {
  "a standalone group": { system: dynamodb({ firstLeader: "a" }), leader: "storage-a", table: {} },
  "a fleet": {
    system: fleet({ tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1 }] }),
    leader: "storage-a-1",
    table: { table: "orders" },
  },
};
type Deployment = (typeof deployments)[keyof typeof deployments];

/** Runs 8 s of requests from every zone. */
function run(
  { system, table }: Deployment,
  faults: readonly FaultSpec[],
  seed = 1,
  perSecond = 50,
) {
  const scenario: Scenario = {
    name: "connections",
    question: "What do clients see of the fault?",
    source: "a test",
    claims: [],
    seeds: { first: 1, count: 1 },
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
      ...region,
    },
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      keys: uniformKeys({ keys: 20 }),
      writes: 0.5,
      reads: "strong",
      ...table,
    }),
    client: { timeout: seconds(1) },
    faults,
    duration: seconds(8),
    cases: [{ system, expect: [] }],
  };
  const { result, cases } = runScenario(scenario, {
    seed,
    mode: "fast",
    record: true,
  }).recording;
  const attempts = cases[0]!.operations.filter(({ phase }) => phase === "load");
  return {
    verdict: result.verdict,
    value: (name: string) => result.cases[0]!.measures[name]!.value,
    errors: new Set(attempts.flatMap(({ error }) => error ?? [])),
  };
}

const outage = { from: seconds(2), until: seconds(7) };
const [processFaults, silentFaults] = [
  [kill, restart],
  [crash, pause],
];

for (const [name, deployment] of Object.entries(deployments)) {
  const { leader } = deployment;
  const briefFaults = {
    "1% packet loss": packetLoss({ share: 0.01, ...outage }),
    "a 200 ms partition of the leader's zone": networkPartition({
      groups: [["a"], ["b", "c"]],
      from: ms(2_100),
      until: ms(2_300),
    }),
  };
  for (const [faultName, fault] of Object.entries(briefFaults)) {
    test(`${name} serves every request within 1 s despite ${faultName} [slow]`, (t) => {
      for (const [seed, perSecond] of [
        [1, 20],
        [2, 50],
        [3, 300],
      ]) {
        const { verdict, value } = run(deployment, [fault], seed, perSecond);
        t.deepEqual([verdict, value("requestsServed"), value("failovers")], ["holds", 1, 0]);
        const slowest = Math.max(value("writeLatencyMax"), value("strongReadLatencyMax"));
        t.true(slowest > 10 && slowest < 1_000, `seed ${seed}: ${slowest} ms`);
      }
    });
  }

  test(`${name} leaves writes unanswered only if its leader is silent [slow]`, (t) => {
    for (const create of [...processFaults, ...silentFaults]) {
      const fault = create({ machine: leader, ...outage });
      const { verdict, value, errors } = run(deployment, [fault]);
      t.deepEqual([verdict, value("failovers")], ["holds", 1], fault.kind);
      t.is(
        errors.has("no-answer"),
        silentFaults.some((each) => each === create),
        fault.kind,
      );
      // Only a restart hands over. Consensus ignores resets, so a killed leader's lease must expire.
      const [min, max] = create === restart ? [0, 300] : [1_400, 2_600];
      t.true(value("longestOutage") >= min && value("longestOutage") < max, fault.kind);
    }
  });
}

test("a load balancer hides a dead router from clients, but not a silent one [slow]", (t) => {
  const listErrors = (create: typeof kill | typeof crash | typeof pause | typeof restart) => [
    ...run(deployments["a fleet"], [create({ machine: "router-b-1", ...outage })]).errors,
  ];
  for (const create of processFaults) t.deepEqual(listErrors(create), []);
  for (const create of silentFaults) t.true(listErrors(create).includes("time-out"));
});

test("a dead load balancer refuses its clients, and a silent one lets them time out [slow]", (t) => {
  const listErrors = (create: typeof kill | typeof crash) => [
    ...run(deployments["a fleet"], [create({ machine: "balancer-b", ...outage })]).errors,
  ];
  t.deepEqual(listErrors(kill), ["connection-refused"]);
  t.true(listErrors(crash).includes("time-out"));
  t.false(listErrors(crash).includes("connection-refused"));
});
