/** Which requests count as served, and what a result says about the others. */

import test from "ava";
import { describeOutcome, formatHeadline } from "../../../properties/outcome/outcome.ts";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(...lines: readonly string[]) {
  const { result } = await runFile(lines.join("\n"));
  const { facts, measures } = result.cases[0]!;
  const outcome = describeOutcome(result);
  const headline = withPlainSpaces(formatHeadline(outcome));
  return { ...result, measures, requests: facts!.requests!, tone: outcome.tone, headline };
}

const runMongodb = (fault: string, expect = "{ metrics: { requestsServed: { min: 99% } } }") =>
  run(
    "systems: [mongodb]",
    "workload: { rate: 10/s, writes: 100% }",
    `faults: [{ at: 5s, ${fault} }]`,
    "duration: 20s",
    `expect: ${expect}`,
  );

test("requests that wait for a permanent fault to heal are not served", async (t) => {
  const { verdict, requests, measures } = await runMongodb("crash: followers");
  t.is(verdict, "broken");
  t.true(Math.abs(measures.requestsServed!.value - 0.25) < 0.06);
  t.is(measures.writeAttemptsServed!.value, requests.served);
  t.like(requests.failures, [{ reason: "still-waiting", count: requests.total - requests.served }]);
  t.is(measures.acknowledged!.value, requests.total);
});

test("late responses count if the fault was due to end, or only slowed them", async (t) => {
  for (const fault of ["crash: followers, for: 15s", "slow-link: 400ms"])
    t.is((await runMongodb(fault)).measures.requestsServed!.value, 1, fault);
});

test("an outage that has not ended cannot meet an upper limit", async (t) => {
  for (const expect of ["{ maxOutage: 1min }", "{ metrics: { longestOutage: { max: 1min } } }"])
    t.is((await runMongodb("crash: followers", expect)).verdict, "unknown", expect);
});

test("the requests of a Region that is down are reported as not sent [slow]", async (t) => {
  const { measures, headline } = await run(
    "systems: [dynamodb]",
    "table: { regions: [us-east-1, us-west-2] }",
    "workload: { rate: 20/s, keys: 1000 }",
    "faults: [{ at: 10s, outage: us-east-1, for: 1min }]",
    "duration: 90s",
  );
  t.true(Math.abs(measures.requestsNotSent!.value - 600) < 50);
  t.regex(headline, /about 3[234][.\d]* % of the workload not sent/);
});

test("stopped clients degrade the outcome, but are no outage of the database [slow]", async (t) => {
  for (const kind of ["crash", "pause"]) {
    const { tone, headline } = await runMongodb(`${kind}: clients-b, for: 12s`);
    t.is(tone, "degraded");
    t.regex(headline, /^About (19|20)[.\d]* % of the workload not sent by stopped clients;/);
  }
});

test("the outcome says that the retry quota ran out [slow]", async (t) => {
  const { cases, requests, headline } = await run(
    "systems:",
    "  - { system: dynamodb, label: quota, client: { attempts: 10 } }",
    "  - { system: dynamodb, label: no quota, client: { attempts: 2, throttlingRetryCost: 0 } }",
    "table: { rcu: 100, start: new }",
    "workload: { rate: [50/s:5s, 500/s:3s, 50/s], requests: get, reads: strong, clients: 1 }",
    "duration: 20s",
  );
  t.is(requests.retriesDenied, requests.total - requests.served);
  t.regex(headline, /the retry quota ran out for \d+ requests/);
  t.is(cases[1]!.facts!.requests!.retriesDenied, undefined);
});

test("retries that meet their own write are explained, and count in the latency [slow]", async (t) => {
  const { requests, measures, headline } = await run(
    "systems: [dynamodb]",
    "table: { partitionKey: id }",
    "client: { sdk: java-2.57, timeout: 200ms }",
    "workload: { rate: 50/s, requests: put-if-absent }",
    "faults:",
    "  - { at: 10s, for: 1s, slow-link: 150ms,",
    "      between: [[clients-a, clients-b, clients-c], load-balancers] }",
    "duration: 20s",
  );
  t.is(requests.ownWriteConflicts, measures.conditionsFailed!.value);
  t.regex(headline, /\d+ writes took effect but then failed a condition when retried/);
  t.true(measures.writeLatencyDuringFaultsP99!.value > 1_000);
});

test("reads that wait out a fault degrade the outcome, and unaffected reads do not", async (t) => {
  const pause = (target: string, length = "2s") =>
    run(
      "systems: [mongodb]",
      "workload: { rate: 10/s, writes: 0% }",
      `faults: [{ at: 2s, pause: ${target}, for: ${length} }]`,
      "duration: 6s",
    );
  t.regex((await pause("leader")).headline, /^Reads unavailable for [12][.\d]* s/);
  t.regex((await pause("leader", "800ms")).headline, /^Requests waited up to [5-8]\d\d ms/);
  t.is((await pause("follower")).tone, "good");
});

test("a workload that the system does not support names requests that it may", async (t) => {
  const { result } = await runFile(
    "systems: [cassandra]\nworkload: { rate: 20/s, requests: add-one-if-unchanged }\nduration: 1s",
  );
  t.is(result.verdict, "unknown");
  t.regex(result.sentence, /does not support them\. .* read-then-conditional-put/);
});
