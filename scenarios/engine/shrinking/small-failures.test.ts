import test from "ava";
import {
  CheckFailure,
  dynamodb,
  everySeedHolds,
  type HistoryCheck,
  holds,
  linearizable,
  ms,
  openLoop,
  poisson,
  type Scenario,
  type System,
  seconds,
  simulate,
  uniformKeys,
} from "../../../api/index.ts";
import { recoversAfterHealing } from "../../../properties/checks/histories/recovers-after-healing.ts";
import { defineHistoryCheck } from "../../../properties/contracts/property.ts";
import { crash } from "../../../sim/faults/crash.ts";
import type { AnyRole } from "../../../sim/kernel/role.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { abd } from "./abd.test-helper.ts";
import { describeScript } from "./script-text.ts";
import { type ShrinkResult, shrink } from "./shrink.ts";

function shrinkRun(
  scenario: Scenario,
  property: string,
  seed: number,
  changes: Record<string, string> = {},
): ShrinkResult | undefined {
  const { properties, virtualTime } = simulate(scenario, { seed, settings: changes }).cases[0]!;
  const { at = virtualTime } = properties.find(
    ({ name, verdict }) => name === property && verdict === "broken",
  )!;
  return shrink({ scenario, chosen: scenario.cases[0]!, property, seed, changes }, at, 1_000_000);
}

test("a missing write-back shrinks to one write, two reads and the lost messages [slow]", (t) => {
  const { script, before, isMinimal } = shrinkRun(
    { ...abd, randomFaults: { intensity: 3 } },
    "linearizable",
    42,
  )!;
  t.is(before.operations, 813);
  t.true(isMinimal);
  t.deepEqual(
    script.operations.map(({ call }) => call.kind),
    ["put", "get", "get"],
  );
  t.deepEqual(
    script.faults.map(({ kind }) => kind),
    ["packet-loss"],
  );
  t.regex(
    describeScript(script, before, []).join("\n"),
    /r649: packet-loss affects message store from node-a to node-[bc]/,
  );
});

test("error.shrunk carries its draws, so it fails again, also in check mode [slow]", (t) => {
  const { shrunk, message } = t.throws(
    () => everySeedHolds(abd, { seeds: [42], randomFaults: 3 }),
    {
      instanceOf: CheckFailure,
    },
  );
  t.regex(message, /\nShrunk to 3 requests and 1 fault in /);
  t.is(simulate(shrunk, { seed: 42, check: true }).verdict, "broken");
});

test("a duplicated Cassandra request among many faults shrinks to at most two faults [slow]", (t) => {
  const system = cassandra({
    writeConsistency: "QUORUM",
    gossipInterval: ms(300),
    hintDeliveryInterval: seconds(1),
    repairInterval: seconds(3),
    clockError: ms(10),
  });
  const scenario: Scenario = {
    ...abd,
    topology: { ...abd.topology, transport: "datagrams" },
    workload: openLoop({
      arrivals: poisson({ perSecond: 30 }),
      mix: { get: 0.5, conditionalPut: 0.5 },
      reads: "SERIAL",
      keys: uniformKeys({ keys: 3 }),
    }),
    randomFaults: { intensity: 8 },
    duration: seconds(16),
    settle: seconds(12),
    cases: [{ system, expect: [holds(linearizable)] }],
  };
  const { script, before } = shrinkRun(scenario, "linearizable", 50_015, {
    bug: "no-duplicate-filter",
  })!;
  t.true(before.faults > 10);
  t.true(script.faults.length <= 2 && script.operations.length <= 4);
  t.true(script.faults.some(({ kind }) => kind === "duplication"));
});

/** Fails when writes are too fast to be replicated, but also, wrongly, when there are few writes. */
const slowWrites = defineHistoryCheck({
  name: "slow-writes",
  statement: "At least three writes after the election wait for another zone.",
  source: "a test",
  check({ operations }) {
    const slow = operations.filter(
      ({ kind, invoked, completed = 0 }) =>
        kind === "put" && invoked > ms(300) && completed - invoked > ms(40),
    );
    return { verdict: slow.length >= 3 ? "holds" : "broken", checked: 1, reason: "" };
  },
});

const farZones = (property: HistoryCheck): Scenario => ({
  ...abd,
  topology: {
    ...abd.topology,
    zones: abd.topology.zones.map((zone, index) => ({ ...zone, clients: index === 0 ? 1 : 0 })),
    acrossZones: { kind: "constant", value: ms(20) },
  },
  duration: ms(600),
  settle: seconds(1),
  finalReads: ms(200),
  cases: [{ system: dynamodb(), expect: [holds(property)] }],
});

test("a failure is never shrunk into one that also occurs without the injected bug [slow]", (t) => {
  const { script } = shrinkRun(farZones(slowWrites), "slow-writes", 1, {
    bug: "ack-before-quorum",
  })!;
  t.deepEqual(
    script.operations.map(({ call }) => call.kind),
    ["put", "put", "put"],
  );
  t.is(script.length + script.settle, ms(1_600), "the final reads start no earlier");
});

test("a numeric expectation is not shrunk without a run to compare with", (t) => {
  const nearZones = { ...farZones({ ...slowWrites, isNumeric: true }), topology: abd.topology };
  t.is(shrinkRun(nearZones, "slow-writes", 1), undefined);
});

test("a failure to recover keeps its crash, its machines and its recovery time [slow]", (t) => {
  const correct = abd.cases[0]!.system;
  const hangAfterRestart = (role: AnyRole): AnyRole => ({
    ...role,
    start: (self, setup, disk, ...rest) =>
      disk.restarted ? { hangs: true } : role.start(self, setup, disk, ...rest),
    handle: (state, ...rest) => (state.hangs ? undefined : role.handle(state, ...rest)),
  });
  const system: System = {
    ...correct,
    deploy(plan) {
      const { placements, ...rest } = correct.deploy(plan);
      return {
        ...rest,
        placements: placements.map((each) => ({ ...each, role: hangAfterRestart(each.role) })),
      };
    },
  };
  const scenario: Scenario = {
    ...abd,
    duration: seconds(1),
    faults: [crash({ machine: "node-a", from: ms(300), until: ms(500) })],
    cases: [{ system, expect: [holds(recoversAfterHealing)] }],
  };
  const { script } = shrinkRun(scenario, recoversAfterHealing.name, 1)!;
  t.deepEqual([script.operations.length, script.faults.length], [1, 1]);
  t.true(script.zones.every(({ machines }) => machines === 1));
  t.is(script.length + script.settle, seconds(11));
});
