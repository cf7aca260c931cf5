import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import hotPartition from "../../catalog/generated/hot-partition.generated.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import minorityCut from "../../catalog/generated/network-partition.generated.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { shortenScenario } from "./shorten-scenario.ts";

const assembled = (scenario: typeof leaderCrash) =>
  prepare(scenario, { seed: 1, changes: {} })[0]!.assembled;

test("the workload ends at the new length, and faults are truncated or dropped", (t) => {
  const short = assembled(shortenScenario(minorityCut, seconds(12)));
  t.is(short.phases.loadEnds, seconds(12));
  t.deepEqual(
    short.schedule.map(({ from }) => from),
    [seconds(5)],
  );
  t.true(short.schedule.every((spec) => "until" in spec && spec.until === seconds(12)));
  t.deepEqual(assembled(shortenScenario(minorityCut, seconds(3))).schedule, []);
});

test("a workload that is already shorter keeps its length", (t) => {
  t.is(assembled(shortenScenario(leaderCrash, seconds(100))).phases.loadEnds, leaderCrash.duration);
});

test("checks that depend on the full length are dropped, and the others are kept", (t) => {
  const names = shortenScenario(leaderCrash, seconds(3)).cases[0]!.expect.map(
    ({ property }) => property.name,
  );
  t.deepEqual(names, ["acknowledged-writes-survive", "linearizable", "replicas-converge"]);
});

test("tenants that would start later are dropped", (t) => {
  const tenantsOf = ({ tenants = [], cases }: typeof hotPartition) => [
    ...tenants,
    ...cases.flatMap((chosen) => chosen.tenants ?? []),
  ];
  const all = tenantsOf(hotPartition);
  const soon = tenantsOf(shortenScenario(hotPartition, seconds(1)));
  t.true(soon.length > 0 && soon.length < all.length);
  t.true(soon.every(({ from = 0 }) => from < seconds(1)));
});
