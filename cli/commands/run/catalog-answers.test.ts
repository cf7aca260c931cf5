/** The answer of a named scenario must follow the cases, settings and faults that ran. */

import test, { type ExecutionContext } from "ava";
import { getCaseLabel } from "../../../properties/results/lead.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import admissionKeepsLatency from "../../../scenarios/catalog/throttling/admission-keeps-latency.ts";
import { readAttempts } from "./history-counts.test-helper.ts";
import { createCatalogCli, runAndStore, type StoredRun } from "./stored-run.test-helper.ts";

const runScenario = (t: ExecutionContext, command: string, seed = 4242): Promise<StoredRun> =>
  runAndStore(createCatalogCli(t), `${command} --seed ${seed}`);

const listCasesWithLosses = ({ result }: StoredRun): readonly CaseResult[] =>
  result.cases.filter(({ facts }) => facts!.writes.losses.length > 0);

function assertLossesHaveCauses(t: ExecutionContext, text: string, cases: readonly CaseResult[]) {
  for (const { cause } of cases.flatMap(({ facts }) => facts!.writes.losses)) {
    t.truthy(cause);
    t.regex(text, new RegExp(`\\w+ (lost|undone) \\(?${cause}`));
  }
}

test("--main-only says nothing about the skipped case with truncated clocks [slow]", async (t) => {
  const { text } = await runScenario(t, "vector-clock-truncation --main-only");
  t.notRegex(text, /two entries|truncated to/);
  const full = await runScenario(t, "vector-clock-truncation");
  t.regex(full.outcome, /195 reads/);
});

test("--main-only says nothing about the skipped case whose queries fail [slow]", async (t) => {
  for (const seed of [11, 4242]) {
    const { text, outcome, result } = await runScenario(
      t,
      "cassandra-tombstones --main-only",
      seed,
    );
    t.like(result.cases, [{ facts: { requests: { failures: [] } } }]);
    t.regex(outcome, /100 %/);
    t.notRegex(text, /started to fail|queries failed/i);
  }
});

test("--main-only keeps the violation of a case that still runs [slow]", async (t) => {
  const { outcome, page } = await runScenario(t, "dynamo-shopping-cart --main-only");
  for (const text of [outcome, page]) t.regex(text, /✖ 15 removed items came back/);
});

test("a short lease is not blamed for the outage [slow]", async (t) => {
  const { text, result } = await runScenario(t, "leader-crash --set leaderLease=100ms");
  const { from, until, phases } = result.cases[0]!.facts!.outage!;
  const { detection, election, takeover, retries } = phases!;
  t.is(detection + election + takeover + retries, until - from);
  t.true(takeover <= 100_000 && detection > 1e6);
  t.regex(text, / outage .* 1\.62 s.* 1\.\d+ s of failure detection/);
  t.notRegex(text, /(?<![µm]s of waiting for the old) lease\b/);
});

test("a changed write quorum drops the explanation of the default one [slow]", async (t) => {
  const explanation = /two of three replicas|one of two followers/;
  t.regex((await runScenario(t, "healthy-day")).text, explanation);
  const { text, page } = await runScenario(t, "healthy-day --set writeQuorum=3");
  t.notRegex(text + page, explanation);
});

test("a run that ends before its fault says so [slow]", async (t) => {
  const { outcome, text, page } = await runScenario(t, "mongodb-rollback --for 1s");
  t.regex(outcome, /^outcome: \? The run ended before/);
  t.regex(page, /The run ended before/);
  t.notRegex(text, /Available and consistent/);
});

test("a loss on Cassandra has the assumed clock error next to it [slow]", async (t) => {
  for (const [command, seed] of [
    ["cassandra-network-partition", 4242],
    ["write-quorum --main-only --set clockError=10ms", 2],
  ] as const) {
    const run = await runScenario(t, command, seed);
    const cases = listCasesWithLosses(run).filter(({ system }) => system === "cassandra");
    t.true(cases.some(({ name }) => name.includes("QUORUM")));
    for (const { facts } of cases) t.regex(facts!.writes.losses[0]!.cause!, /assumed clockError/);
    for (const text of [run.text, run.page]) assertLossesHaveCauses(t, text, cases);
  }
});

test("deletes that Dynamo undoes without a fault have their cause next to them [slow]", async (t) => {
  const run = await runScenario(t, "dynamo-key-value-api");
  const cases = listCasesWithLosses(run);
  t.like(cases[0]?.facts?.writes.losses, [{ kind: "undone-deletes", count: 3 }]);
  for (const text of [run.text, run.page]) assertLossesHaveCauses(t, text, cases.slice(0, 1));
});

test("the loss of the leader's zone is one failover, not two elections [slow]", async (t) => {
  const { text, result } = await runScenario(t, "leader-zone-outage");
  t.is(result.cases[0]!.facts!.leadership?.failovers, 1);
  t.regex(text, / failovers 1 /);
  t.is(text.match(/of failure detection/g)?.length, 1);
  t.notRegex(text, /\d elections/);
});

test("the elections of shards at startup are no failovers [slow]", async (t) => {
  const { text, result } = await runScenario(t, "index-over-all-shards");
  for (const { facts } of result.cases) t.is(facts!.leadership?.failovers, 0);
  t.notRegex(text, /election|failover/);
});

test("the outage of one partition is shown although the others serve writes [slow]", async (t) => {
  const { text, result, folder } = await runScenario(t, "queries-in-key-order");
  const { name, facts } = result.cases.find(({ faults }) => faults.length > 0)!;
  const { from, until, partitions } = facts!.outage!;
  t.true(partitions!.affected < partitions!.total);
  t.is(Math.round((until - from) / 1e4), 120);
  t.regex(text, /writes to \d of \d written partitions unavailable for 1\.20 s to (1\.9|2\.)\d+ s/);
  const isServedMeanwhile = readAttempts(folder, name).some(
    ({ kind, outcome, invoked, completed }) =>
      kind === "put" && outcome === "ok" && invoked > from && completed < until,
  );
  t.true(isServedMeanwhile);
});

test("a lower bound on lost updates says so [slow]", async (t) => {
  const { text, page } = await runScenario(t, "repeatable-reads-and-lost-updates", 1);
  for (const each of [text, page]) {
    t.regex(each, /at least 781 updates lost/i);
    t.notRegex(each, /(?<!at least )781 updates/i);
  }
});

test("the outcome gives the finding that the question is about [slow]", async (t) => {
  const { outcome } = await runScenario(t, "choosing-a-consistency-level");
  t.regex(outcome, /0\.3 % of reads were stale at ONE/);
});

test("the changes of a stream are not summed over its consumers [slow]", async (t) => {
  const { text, result } = await runScenario(t, "stream-through-failover-and-split");
  const acknowledged = result.cases[0]!.facts!.writes.acknowledged.toLocaleString("en-US");
  t.regex(text, new RegExp(`After ${acknowledged} acknowledged writes, each of the two consumers`));
});

test("an offered load is not presented as a limit, and a cost has its baseline [slow]", async (t) => {
  t.regex((await runScenario(t, "auto-increment-ids")).text, /the offered 308 per second/);
  t.regex((await runScenario(t, "standby-query-conflicts")).text, /from 306 ms to 952 ms/);
});

test("the terminal and the page use the same labels, and no raw units [slow]", async (t) => {
  const { text, page, result } = await runScenario(t, "poison-record");
  for (const label of result.cases.map((each) => getCaseLabel(result, each)))
    t.true(text.includes(label) && page.includes(label), label);
  t.notRegex(text, /\d 1\/s/);
  t.regex(text, / case the .*consumer .*caught/);
});

test("the table of a question about p99 latency has that latency", (t) => {
  t.true(admissionKeepsLatency.lead?.metrics?.includes("steady.writeLatencyP99"));
});
