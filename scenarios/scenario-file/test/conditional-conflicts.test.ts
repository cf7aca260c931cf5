import test from "ava";
import { examineCase } from "../../../properties/outcome/case-outcome.ts";
import { runFile } from "../run-file.test-helper.ts";

const survival = "acknowledged-writes-survive";
const expectation = `expect: { holds: [${survival}] }`;

const writeFile = (
  requests: string,
  keys = expectation,
  table = "regions: [us-east-1, us-west-2]",
) => `systems: [dynamodb]
table: { ${table} }
workload: { rate: 30/s, requests: ${requests}, keys: 10, items: 0 }
duration: 2s
${keys}`;

async function run(...parts: Parameters<typeof writeFile>) {
  const { result } = await runFile(writeFile(...parts));
  const { facts, metrics, properties, evidence } = result.cases[0]!;
  return {
    verdict: result.verdict,
    tone: examineCase(result.cases[0]!).outcome.tone,
    losses: Object.fromEntries(facts!.writes.losses.map(({ kind, count }) => [kind, count])),
    incidents: facts!.incidents ?? [],
    metrics: metrics!,
    check: properties.find(({ name }) => name === survival),
    skipped: evidence!.skipped.find(({ name }) => name === survival),
  };
}

for (const requests of ["put-if-absent", "put-if-unchanged", "compare-and-set"]) {
  test(`a ${requests} that another Region replaces is lost`, async (t) => {
    const { verdict, tone, losses, metrics, check } = await run(requests);
    t.deepEqual([verdict, tone, check!.verdict], ["broken", "bad", "broken"]);
    t.true(metrics.lost! > 0);
    t.is(losses["conditional-conflicts"], metrics.writeConflicts!);
    t.is(losses.conflicts, undefined);
    t.is(metrics.lost, metrics.writeConflicts);
  });
}

test("a lost conditional write violates no guarantee of a global table", async (t) => {
  const { verdict, tone, skipped } = await run("put-if-absent", "");
  t.deepEqual([verdict, tone], ["holds", "bad"]);
  t.regex(skipped!.reason, /evaluates conditions on its own replica/);
});

test("a replaced unconditional put is not lost", async (t) => {
  const { verdict, tone, losses, metrics } = await run("put");
  t.deepEqual([verdict, tone, metrics.lost], ["holds", "degraded", 0]);
  t.deepEqual(losses, { conflicts: metrics.writeConflicts });
});

test("a replaced write counts once in a workload with both kinds of put", async (t) => {
  const { verdict, losses, metrics, incidents } = await run("{ put: 1, put-if-unchanged: 1 }", "");
  t.is(verdict, "holds");
  t.is(losses["conditional-conflicts"], metrics.lost!);
  t.is(losses.conflicts! + metrics.lost!, metrics.writeConflicts!);
  for (const [kind, count] of Object.entries(losses)) {
    const own = incidents.filter(({ scope }) => scope.loss === kind);
    t.is(
      own.reduce((sum, each) => sum + each.count, 0),
      count,
      kind,
    );
  }
});

test("a strongly consistent global table loses no conditional write", async (t) => {
  const table = "regions: [us-east-1, us-west-2, us-east-2], consistency: strong";
  t.like(await run("put-if-absent", expectation, table), {
    verdict: "holds",
    metrics: { lost: 0 },
  });
});
