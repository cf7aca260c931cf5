import test from "ava";
import { crash } from "../../sim/faults/crash.ts";
import { oneWayPartition } from "../../sim/faults/one-way-cut.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { buildScenario } from "../scenario-file/build-scenario.ts";
import { fuzzGenerators } from "./registry/fuzz-generators.ts";

const name = "progress-during-faults";
const lasting = { from: seconds(1), until: seconds(20) };
const lose = (machine: string) => crash({ machine, ...lasting });
const block = (senders: string[], receivers: string[]) =>
  oneWayPartition({ senders, receivers, ...lasting });

/** Returns the result of the progress check in a scenario that does not ask for it. */
function check(fault: FaultSpec, settings = {}) {
  const scenario = buildScenario({
    systems: "dynamodb",
    table: { partitions: 3, indexes: [{ partitionKey: "state" }] },
    workload: { rate: "10/s", requests: "put", keys: 20 },
    duration: "20s",
  });
  const { cases } = simulate({ ...scenario, faults: [fault] }, { seed: 1, settings });
  return cases[0]!.properties.find((each) => each.name === name);
}

test("every client's writes are required without one balancer, router, metadata server or link [slow]", (t) => {
  const { checked } = check(lose("storage-a-1"))!;
  const faults = ["balancer-a", "router-a-1", "metadata-a"].map(lose);
  for (const fault of [...faults, block(["storage-a-1"], ["storage-b-1"])])
    t.like(check(fault), { verdict: "holds", checked });
});

test("a client whose connections all wait for a silent balancer owes no progress until its timeout [slow]", (t) => {
  const scenario = buildScenario({
    systems: "dynamodb",
    topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } },
    client: { sdk: "javascript" },
    workload: { rate: "25/s", requests: "put", keys: 20 },
    duration: "20s",
  });
  const { verdict, cases } = simulate({ ...scenario, faults: [lose("balancer-a")] }, { seed: 1 });
  t.is(verdict, "holds");
  t.true(cases[0]!.measures.longestOutage!.value > 15_000);
  // The check examined no write, so it must not count as passed.
  const { properties, evidence } = cases[0]!;
  t.false(properties.some((each) => each.name === name));
  t.like(
    evidence!.skipped!.find((each) => each.name === name),
    { cause: "nothing-to-check" },
  );
});

for (const [bug, fault] of [
  ["balancer-stays-in-zone", lose("router-a-1")],
  ["index-retries-same-router", lose("router-a-1")],
] as const) {
  test(`${bug} fails a written scenario [slow]`, (t) => {
    t.like(check(fault, { bug }), { verdict: "broken" });
  });
}

test("GSI writes leave a router that cannot reach other zones [slow]", (t) => {
  const fault = block(["router-a-1"], ["b", "c"]);
  t.like(check(fault), { verdict: "holds" });
});

for (const [database, seeds] of [
  ["mongodb", [7, 27, 45]],
  ["relational", [194, 200]],
] as const) {
  test(`a ${database} primary that only some clients reach is no false alarm [slow]`, (t) => {
    const scenario = fuzzScenario(database, fuzzGenerators.get(database)!);
    for (const seed of seeds) t.is(simulate(scenario, { seed }).verdict, "holds");
  });
}

for (const [title, database, seed] of [
  ["a new primary that receives nothing is demoted", "relational", 840_035],
  ["a shard requests its metadata after a failed stepdown", "mongodb", 840_087],
] as const) {
  test(`${title} [check]`, (t) => {
    const scenario = fuzzScenario(database, fuzzGenerators.get(database)!);
    t.is(simulate(scenario, { seed }).verdict, "holds");
  });
}

test("no failover is required if only a standby that is never promoted has the whole log [slow]", (t) => {
  const scenario = fuzzScenario("relational", fuzzGenerators.get("relational")!);
  for (const seed of [840_154, 840_258]) t.is(simulate(scenario, { seed }).verdict, "holds");
});

test("a fuzz run can have a lasting one-way partition", (t) => {
  const { faults } = fuzzScenario("mongodb", fuzzGenerators.get("mongodb")!).generate!(7, {});
  t.like(faults.at(-1), { kind: "one-way-cut" });
});

test("a Dynamo coordinator that receives forwarded writes but cannot respond is no false alarm [slow]", (t) => {
  const scenario = fuzzScenario("dynamo", fuzzGenerators.get("dynamo")!);
  for (const seed of [973_042, 973_100]) t.is(simulate(scenario, { seed }).verdict, "holds");
});
