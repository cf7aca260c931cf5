import test from "ava";
import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import mongodbArbiter from "../catalog/generated/mongodb-arbiter.generated.ts";
import writeSkew from "../catalog/generated/write-skew.generated.ts";
import { runScenario } from "../engine/run.ts";
import { portScenario } from "./port-scenario.ts";

test("a ported scenario has the system's machine names and the requested levels", async (t) => {
  const { cases, faults, workload } = await portScenario(leaderCrash, "cassandra:ALL+ONE");
  t.is(cases.length, 1);
  t.is(getSettingValues(cases[0]!.system).writeConsistency, "ALL");
  t.like(workload, { reads: "ONE", writeConsistency: "ALL" });
  t.deepEqual(
    [...new Set(cases[0]!.modified!.dropped.map(({ cause }) => cause))],
    ["modified-scenario"],
  );
  t.like(faults, [{ kind: "crash", machine: "storage-a-1", from: leaderCrash.faults[0]!.from }]);
});

test("a level of another database is replaced by the system's default", async (t) => {
  const { workload } = await portScenario(mongodbArbiter, "dynamodb");
  t.false("writeConsistency" in workload!);
});

test("a system that cannot run the workload is rejected with the reason", async (t) => {
  await t.throwsAsync(portScenario(writeSkew, "cassandra"), {
    instanceOf: RangeError,
    message: "cassandra cannot run write-skew: it has no interactive transactions",
  });
});

test("a ported run checks the system's own guarantees [slow]", async (t) => {
  const ported = await portScenario(leaderCrash, "postgres:on");
  const { result } = runScenario(ported, {
    seed: 7,
    mode: "fast",
    record: false,
  }).recording;
  t.is(result.verdict, "holds");
  const { properties, evidence } = result.cases[0]!;
  t.is(properties.find(({ name }) => name === "linearizable")?.verdict, "holds");
  t.true(evidence!.skipped.some(({ name }) => name.includes("resume")));
});
