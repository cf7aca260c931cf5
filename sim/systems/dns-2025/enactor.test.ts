/** End-to-end tests of the planner, the enactors, cleanup and the operator's manual repair. */

import test from "ava";
import { crash } from "../../faults/crash.ts";
import { networkPartition } from "../../faults/cut.ts";
import type { Address } from "../../kernel/role.ts";
import { ms, seconds } from "../../kernel/time.ts";
import { dnsService } from "./dns-service.ts";
import { enactor } from "./enactor.ts";
import { countMark, runDns, slowEnactor, type WorldOptions } from "./world.test-helper.ts";

const stateOf = (simulation: ReturnType<typeof runDns>) =>
  simulation.world.instancesOf(dnsService)[0]!.state;

/** Enactor a makes its check at 43.3 s and reaches the regional record at 54.1 s. */
const held: WorldOptions = { faults: [slowEnactor("a", 41, 57, ms(380))] };

test("without faults, each run applies a newer plan to every record and no stale plan is written", (t) => {
  const simulation = runDns(seconds(40), { mode: "check" });
  // Runs start at 3.3, 6.7, ... 33.3 s and take 6 s each, so ten have finished by 39.3 s.
  t.is(countMark(simulation, "plan-applied"), 10);
  const { late, empty, zone, acts } = stateOf(simulation);
  t.deepEqual([late, empty], [[], []]);
  t.true(acts > 300);
  t.true(zone.records.every((generation) => generation >= 150));
});

test("cleanup keeps the 20 generations before the applied plan", (t) => {
  const { zone } = stateOf(runDns(seconds(37)));
  const oldest = Math.min(...zone.plans.keys());
  // The last cleanup, at about 36 s, is based on plan 149, from 30 s.
  t.true(oldest >= 128 && oldest <= 130, `${oldest}`);
});

test("an enactor delayed after its check overwrites a newer plan, and its plan is then deleted", (t) => {
  const { late, empty, zone, inconsistent } = stateOf(runDns(seconds(70), held));
  const cause = late.find(({ endpoint }) => endpoint === 10)!;
  t.is(cause.by, "enactor-a" as Address);
  t.true(cause.at - cause.checkedAt > seconds(10));
  t.true(cause.newerPlan - cause.generation > 20);
  t.is(empty.length, 1);
  t.is(empty[0]!.generation, cause.generation);
  t.false(zone.plans.has(cause.generation));
  t.true(inconsistent > 0, "later plans cannot be applied");
});

test("a delay before the check is harmless", (t) => {
  // The check request takes the 8 s, and the updates after it are not delayed.
  const before = { faults: [slowEnactor("a", 43, 44, seconds(8))] };
  const { late, empty } = stateOf(runDns(seconds(70), before));
  t.deepEqual([late, empty], [[], []]);
});

test("with compare-and-set, an overtaken enactor stops and the newer plan stays", (t) => {
  const config = { recordUpdateCheck: "compare-and-set" } as const;
  const simulation = runDns(seconds(70), { ...held, config });
  const { late, empty } = stateOf(simulation);
  t.true(late.length > 0);
  t.true(late.every(({ isApplied }) => !isApplied));
  t.deepEqual(empty, []);
  t.true(countMark(simulation, "gave-up-overtaken") > 0);
});

test("with compare-and-set, an enactor that finds an unexpected older plan retries and continues", (t) => {
  const config = { recordUpdateCheck: "compare-and-set" } as const;
  const simulation = runDns(seconds(40), { config });
  // Each enactor trails another through the records, whose updates it did not see at its check.
  t.is(countMark(simulation, "plan-applied"), 10);
  t.is(countMark(simulation, "gave-up-overtaken"), 0);
});

test("cleanup that keeps referenced plans does not delete the older plan", (t) => {
  const config = { cleanupPolicy: "keep-referenced" } as const;
  const { late, empty } = stateOf(runDns(seconds(70), { ...held, config }));
  t.true(late.some(({ endpoint, isApplied }) => endpoint === 10 && isApplied));
  t.deepEqual(empty, []);
});

test("an unanswered request is retried until the network partition ends", (t) => {
  const faults = [
    networkPartition({ groups: [["enactor-a"], ["dns"]], from: seconds(4), until: seconds(6) }),
  ];
  const simulation = runDns(seconds(12), { faults });
  const [a] = simulation.world.instancesOf(enactor);
  t.is(a!.state.application, undefined, "over before its next turn");
  t.is(countMark(simulation, "plan-applied"), 1);
});

test("after a minute, the operator restores the record and the automation stays halted", (t) => {
  const simulation = runDns(seconds(150), held);
  const { empty, zone, acts } = stateOf(simulation);
  const [spell] = empty;
  const lasted = spell!.until! - spell!.from;
  // The operator checks once per second.
  t.true(lasted > seconds(60) && lasted < seconds(63), `${lasted} µs`);
  t.is(new Set(zone.records).size, 1);
  t.is(countMark(simulation, "automation-halted"), 3);
  t.is(acts, stateOf(runDns(seconds(120), held)).acts);
});

test("plans list only healthy load balancers", (t) => {
  const faults = [crash({ machine: "balancer-b-2", from: seconds(5), until: seconds(30) })];
  const { zone } = stateOf(runDns(seconds(29), { faults }));
  const addresses = zone.plans.get(zone.newest)!;
  t.deepEqual(addresses, [
    "balancer-a-1",
    "balancer-a-2",
    "balancer-b-1",
    "balancer-c-1",
    "balancer-c-2",
  ] as Address[]);
  const after = stateOf(runDns(seconds(32), { faults })).zone;
  t.is(after.plans.get(after.newest)!.length, 6);
});

test("the DNS service recovers all records and plans after a restart", (t) => {
  const faults = [crash({ machine: "dns", from: seconds(20), until: seconds(20.5) })];
  const before = stateOf(runDns(seconds(19.9), { faults })).zone;
  const { zone } = stateOf(runDns(seconds(20.6), { faults }));
  t.true(before.records.every((generation, endpoint) => zone.records[endpoint]! >= generation));
  t.true(zone.records[0]! > 0);
  t.true(zone.newest >= before.newest);
});
