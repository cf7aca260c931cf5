import test from "ava";
import { runEvents, sumUnits } from "../../capacity/plan/compare-models.test-helper.ts";
import { planCapacity } from "../../capacity/plan/plan.ts";
import { runEachSystem } from "../run-file.test-helper.ts";

async function countAttempts(systems: string, workload: string, duration: string) {
  const runs = await runEachSystem(
    `systems: [${systems}]\nworkload: { keys: 1, ${workload} }\nduration: ${duration}`,
  );
  return runs.map(({ name, failures, attempts }) => {
    const served = attempts.filter(({ outcome }) => outcome === "ok");
    return {
      name,
      failures,
      reads: served.filter(({ kind }) => kind === "get").length,
      written: served.filter(({ kind }) => kind !== "get").length,
      conflicts: attempts.filter(({ error }) => error === "condition-failed").length,
    };
  });
}

for (const [requests, systems] of [
  ["add-one-if-unchanged", "dynamodb, mongodb, postgres, mysql"],
  ["put-if-unchanged", "dynamodb, cassandra, mongodb, postgres"],
] as const) {
  test(`${requests} rarely fails its condition at a low rate [slow]`, async (t) => {
    const runs = await countAttempts(systems, `rate: 2/s, requests: ${requests}`, "30s");
    for (const { name, failures, reads, written, conflicts } of runs) {
      t.deepEqual(failures, [], name);
      t.true(written > 45 && conflicts <= 3, `${name}: ${written} written, ${conflicts} conflicts`);
      t.is(reads, written + conflicts, name);
    }
  });
}

test("a client reads the item again after a conflict, unless the error returns it", async (t) => {
  const workload = "rate: 50/s, requests: add-one-if-unchanged";
  const rereading = (await countAttempts("dynamodb", workload, "3s"))[0]!;
  const returning = (await countAttempts("dynamodb", `${workload}, oldItem: true`, "3s"))[0]!;
  const arrivals = returning.reads;
  t.is(rereading.reads, rereading.written + rereading.conflicts);
  t.true(rereading.reads > arrivals + 10);
  for (const { written, conflicts } of [rereading, returning])
    t.true(conflicts > 10 && written > arrivals - 4, `${written} of ${arrivals}, ${conflicts}`);
});

test("a database without conditional increments serves no part of them", async (t) => {
  const runs = await countAttempts("cassandra, dynamo", "requests: add-one-if-unchanged", "1s");
  t.deepEqual(
    runs.map(({ reads, written }) => reads + written),
    [0, 0],
  );
});

test("a plan counts the reads and retries of optimistic locking [slow]", (t) => {
  const common = {
    requests: "add-one-if-unchanged",
    reads: "strong",
    keys: "1",
    rate: "200/s",
    length: "5s",
  };
  const runWithOldItem = runEvents({ load: { ...common, oldItem: "" } });
  // With the old item, each arrival reads once. A plan has the mean number of arrivals.
  const scale = 1_000 / sumUnits(runWithOldItem.usage, "read");
  for (const options of [{}, { oldItem: "" }, { keys: "10" }]) {
    const load = { ...common, ...options };
    const [run, plan] = [runEvents({ load }), planCapacity({ load })];
    for (const kind of ["read", "write"] as const) {
      const ratio = sumUnits(plan.usage, kind) / (scale * sumUnits(run.usage, kind));
      t.true(Math.abs(ratio - 1) < 0.06, `${kind} with ${JSON.stringify(options)}: ${ratio}`);
    }
  }
});
