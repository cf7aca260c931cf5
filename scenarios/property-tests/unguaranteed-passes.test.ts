import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { parse } from "yaml";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { buildScenario } from "../scenario-file/build-scenario.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";

const fresh = { holds: "no-stale-reads" };
const limit = (metric: string, max: unknown) => ({ metrics: { [metric]: { max } } });
const draw = (keys: object) => fc.constant({ duration: "4s", ...keys } as never);

/** Returns the lines that a passing property prints. */
function listLines(keys: object): string[] {
  const { warn } = console;
  const lines: string[] = [];
  console.warn = (line) => lines.push(line);
  try {
    everyScenarioHolds(draw(keys), { runs: 3 });
    return lines;
  } finally {
    console.warn = warn;
  }
}

/** Requires a failure that only the added reads find, and whose file and path repeat it. */
async function requireRerunFailure(t: ExecutionContext, drawn: fc.Arbitrary<never>) {
  const { message, result } = t.throws(() => everyScenarioHolds(drawn, { runs: 3 }), {
    instanceOf: CheckFailure,
  });
  t.regex(message, /repeated with readBack and new keys/);
  const file = /^# Save as .*?^seed: .*?$/ms.exec(message)![0];
  t.like(simulate(await parseScenario(file)), {
    verdict: "broken",
    fingerprint: result.fingerprint,
  });
  const path = /path: "(.*)"/.exec(message)![1]!;
  t.throws(() => everyScenarioHolds(drawn, { path }), { message });
  return parse(file);
}

test("eventual reads are not linearizable after a crash [slow]", (t) => {
  const crashes = fc.nat(5_000).map((at) => ({
    systems: "dynamodb:eventual",
    faults: [{ at: `${at}ms`, crash: "leader" }],
    expect: { holds: ["linearizable"] },
  }));
  const property = () => everyScenarioHolds(crashes as never, { shrinkBudget: 0 });
  t.regex(t.throws(property, { instanceOf: CheckFailure }).message, /^linearizable fails/);
});

test("a failure of a repetition shrinks [slow]", async (t) => {
  const rates = fc.integer({ min: 20, max: 60 }).map((rate) => ({
    systems: "dynamodb:eventual",
    workload: { rate },
    duration: "4s",
    expect: fresh,
  }));
  t.is((await requireRerunFailure(t, rates as never)).workload.rate, 20);
});

test("a GSI query misses a new sign-up [slow]", async (t) => {
  const signUp = {
    systems: "dynamodb",
    table: { partitionKey: "id", indexes: [{ name: "by-email", partitionKey: "email" }] },
    workload: { rate: 50, requests: { put: 1, query: 1 }, index: "by-email", keys: 20_000 },
    expect: limit("indexQueriesMissingItems", 0),
  };
  await requireRerunFailure(t, draw(signUp));
});

test("Dynamo at R = W = 1 has stale reads, in a case with its own workload [slow]", async (t) => {
  const cases = [{ name: "hot", workload: { rate: 40, keys: "hot:0.01:100", hotKey: "today" } }];
  await requireRerunFailure(t, draw({ systems: "dynamo:R1W1", cases, expect: fresh }));
});

test("another zone reads, unless the check is about one client's session [slow]", async (t) => {
  const getReadBack = async (systems: string, expect: object) =>
    (await requireRerunFailure(t, draw({ systems, workload: { rate: 20 }, expect }))).workload
      .readBack;
  t.like(await getReadBack("cassandra:ONE", limit("staleReads", 0)), { remote: true });
  const session = { holds: "eventual-reads-are-causal" };
  t.deepEqual(await getReadBack("dynamodb:eventual", session), { after: "0ms" });
});

test("a scenario in code is repeated too", (t) => {
  const built = buildScenario({ systems: "dynamodb:eventual", duration: "4s", expect: fresh });
  const property = () =>
    everyScenarioHolds(fc.constant({ ...built }), { runs: 3, shrinkBudget: 0 });
  t.regex(t.throws(property, { instanceOf: CheckFailure }).message, /^no-stale-reads fails/);
});

test("a pass that survives the repetition prints one line with the reason [slow]", (t) => {
  const lines = listLines({ systems: "cassandra:QUORUM", expect: { holds: "linearizable" } });
  t.is(lines.length, 1);
  t.regex(lines[0]!, /^quorate: linearizable passed, but is not guaranteed .*because .*few keys/);
  t.notRegex(lines[0]!, /readBack|\n/);
});

test("a pass without a guarantee of durability suggests a network partition", (t) => {
  for (const expect of [{ holds: "acknowledged-writes-survive" }, limit("lost", 0)]) {
    const lines = listLines({ systems: "postgres:local", workload: { rate: 10 }, expect });
    t.is(lines.length, 1);
    t.regex(lines[0]!, /not guaranteed .*because .*network partition/);
  }
});

test("guaranteed passes, outage limits and limits above 0 print nothing [slow]", (t) => {
  const expect = { ...fresh, ...limit("staleReads", 0), maxOutage: "5s" };
  t.deepEqual(listLines({ systems: "dynamodb:strong", expect }), []);
  t.deepEqual(listLines({ systems: "dynamodb:eventual", expect: limit("staleReads", "2%") }), []);
});

test("a workload that times its own reads is not repeated [slow]", (t) => {
  const phases = {
    load: { until: "2s", writes: "100%" },
    rest: { until: "3s", rate: 1, writes: 0 },
    read: { until: "4s", writes: 0 },
  };
  for (const keys of [
    { phases },
    { workload: { writes: 1, keys: "1G", readBack: { after: "1s" } } },
  ])
    t.is(listLines({ systems: "dynamo:R1W1", expect: fresh, ...keys }).length, 1);
});

test("a limit on stale reads needs a write, as the check does [slow]", (t) => {
  for (const expect of [fresh, limit("staleReads", 0)]) {
    const keys = { systems: "dynamodb:eventual", workload: { rate: 10, writes: 0 }, expect };
    t.throws(() => listLines(keys), { message: /nothing to examine.*completed no write/ });
  }
});
