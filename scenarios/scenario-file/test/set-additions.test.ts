import test from "ava";
import { describeCaseOutcome } from "../../../properties/outcome/outcome.ts";
import { runFile } from "../run-file.test-helper.ts";

const oneClient =
  "topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }";

async function run(systems: string, workload: string, rest = "") {
  const { result } = await runFile(`systems: [${systems}]
workload: { keys: 1, ${workload} }
duration: 500ms
expect: { holds: set-additions-survive }
${rest}`);
  return result.cases.map(({ verdict, facts, measures }) => ({
    verdict,
    lost: facts.writes.losses.find(({ kind }) => kind === "lost-additions")?.count ?? 0,
    added: measures.additions?.value,
  }));
}

test("a single client loses additions only if its reads can be stale [check]", async (t) => {
  const [eventual, ...others] = await run(
    "dynamodb, dynamodb:strong, cassandra:QUORUM, postgres",
    "workers: 1, thinkTime: 0ms, requests: add-to-set",
    oneClient,
  );
  // The final set of this seed has its initial value and 105 of the 120 acknowledged elements.
  t.deepEqual(eventual, { verdict: "broken", lost: 15, added: 120 });
  for (const each of others) t.like(each, { verdict: "holds", lost: 0 });
});

test("concurrent requests of one client lose additions, unless siblings are merged [slow]", async (t) => {
  const [postgres, dynamo] = await run(
    "postgres, { system: dynamo, settings: { dottedVersionVectors: true } }",
    "rate: 400/s, requests: add-to-set",
    oneClient,
  );
  t.true(postgres!.lost > 10);
  t.like(dynamo, { verdict: "holds", lost: 0 });
});

test("a set that plain puts or deletes replace has no lost additions [slow]", async (t) => {
  for (const kind of ["put", "delete"]) {
    const [result] = await run("postgres", `rate: 50/s, requests: [add-to-set, ${kind}]`);
    t.like(result, { verdict: "unknown", lost: 0 }, kind);
  }
});

test("lost additions are reported without an expectation [slow]", async (t) => {
  const { result } = await runFile(`systems: [cassandra:QUORUM]
workload: { keys: 1, workers: 1, requests: add-to-set }
duration: 200ms`);
  t.is(result.verdict, "holds");
  t.regex(describeCaseOutcome(result.cases[0]!).label, /^\d+ added items lost/);
});
