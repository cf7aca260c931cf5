import test from "ava";
import { defineInvariant } from "../../../properties/contracts/invariant.ts";
import {
  getSystemChecks,
  getSystemDriver,
  underTest,
} from "../../../properties/contracts/system-checks.ts";
import {
  describeCaveats,
  EvidenceTotals,
  seedEvidence,
} from "../../../properties/outcome/evidence.ts";
import { explainVerdict } from "../../../properties/outcome/expectations.ts";
import {
  describeCaseOutcome,
  describeOutcome,
  formatHeadline,
} from "../../../properties/outcome/outcome.ts";
import { isAllowedFailure } from "../../../properties/results/lead.ts";
import type { CaseResult, RunResult } from "../../../properties/results/run-result.ts";
import { detailedInvariants } from "../../../properties/systems/dynamodb/detailed-invariants.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file.ts";

const run = async (text: string, seed = 1) => simulate(await parseScenario(text), { seed });
const listEntries = ({ cases }: RunResult) =>
  cases.map((each) => describeCaseOutcome(each).consistency!);
const listAllowed = ({ properties }: CaseResult) =>
  properties.filter(isAllowedFailure).map(({ name }) => name);

function describeSweep({ cases }: RunResult): string {
  const totals = new EvidenceTotals();
  totals.add(seedEvidence(cases));
  return describeCaveats(totals.summarize()).join();
}

const nineReplicas = `topology: { zones: { a: 3, b: 3, c: 3 }, replicationFactor: 9 }
expect: { holds: [no-stale-reads] }`;

test("fresh reads are guaranteed only if the quorums overlap [slow]", async (t) => {
  const result = await run(`${nineReplicas}
systems: [dynamo:R1W5, dynamo:R5W5]
settings: { conflictResolution: last-writer-wins }
duration: 5s`);
  const [weak, strong] = listEntries(result);
  t.like(weak, { tone: "good", text: "No stale reads seen" });
  t.regex(weak!.notGuaranteed!, /can miss every replica/);
  t.deepEqual(strong, { tone: "good", text: "No stale reads" });
  t.regex(explainVerdict(result), /in dynamo:R1W5: none seen, but not guaranteed/);
});

test("conflicting versions do not replace the result about freshness [slow]", async (t) => {
  const result = await run(`${nineReplicas}
systems: [dynamo:R4W5, dynamo:R5W5]
workload: { rate: 100/s, keys: 3 }
duration: 3s`);
  const [weak, strong] = listEntries(result);
  t.is(result.verdict, "holds");
  t.regex(weak!.text, /^No stale reads seen, but \d+ reads returned conflicting versions/);
  t.regex(strong!.text, /^No stale reads, but \d+ reads returned conflicting versions/);
});

test("a strict quorum has no stale reads during a network partition", async (t) => {
  const result = await run(`systems: [dynamo:R2W2]
topology: { zones: { a: 2, b: 2, c: 2 } }
settings: { sloppyQuorum: off }
workload: { rate: 40/s, keys: 20 }
faults: [{ at: 2s, partition: [a, [b, c]], for: 20s }]
duration: 25s`);
  t.regex(listEntries(result)[0]!.text, /^No stale reads, but/);
});

test("eventual reads meet expectations without a guarantee, and strong reads with one [slow]", async (t) => {
  const count = async (level: string) => {
    const { verdict, cases } = await run(`systems: [dynamodb:${level}]
duration: 10s
expect: { holds: [linearizable, no-stale-reads, ${level}-reads-are-monotonic] }`);
    t.is(verdict, "holds");
    return cases[0]!.properties.filter(({ notGuaranteed }) => notGuaranteed).length;
  };
  t.deepEqual([await count("eventual"), await count("strong")], [3, 0]);
});

test("a sweep says that fresh reads at ONE are not guaranteed", async (t) => {
  const result = await run(
    "systems: [cassandra:ONE]\nworkload: { rate: 5/s, keys: 5 }\nduration: 4s",
  );
  t.regex(describeSweep(result), /none seen, but not guaranteed, because reads at ONE/);
});

test("a limit on an assumed delay holds and names the assumption", async (t) => {
  const result = await run(`systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 20/s, requests: put, keys: 100000, items: 0, attributes: { state: 10 } }
duration: 2s
expect: { metrics: { indexLagMax: { max: 3s } } }`);
  t.is(result.verdict, "holds");
  for (const text of [explainVerdict(result), describeSweep(result)])
    t.regex(text, /the delay is assumed .*gsiMaxDelay=950ms/);
});

test("writes that are safe only until a failover are not guaranteed to survive", async (t) => {
  const { cases } = await run(`systems: ["mongodb:w:1", "mysql:on", "postgres:local", "postgres:on"]
duration: 1s`);
  const entries = cases.map((each) => describeCaseOutcome(each).loss!);
  t.deepEqual(
    entries.map(({ text }) => text),
    ["None seen", "None seen", "None seen", "None lost"],
  );
  t.regex(entries[1]!.notGuaranteed!, /semisynchronous replication falls back/);
});

test("the headline of an asynchronous failover says that durability is not guaranteed [slow]", async (t) => {
  const result = await run(`systems: [postgres:local]
workload: { rate: 20/s, writes: 100% }
duration: 45s
cases:
  - { name: planned, faults: [{ at: 2s, step-down: primary }] }
  - { name: crash, faults: [{ at: 2s, crash: primary }] }`);
  for (const text of [formatHeadline(describeOutcome(result)), result.cases[1]!.sentence])
    t.regex(text, /no acknowledged writes lost \(not guaranteed\)/);
});

test("answers, labels and summaries qualify only the durability that is not guaranteed", async (t) => {
  for (const [level, suffix] of [
    ["local", " (not guaranteed)"],
    ["on", ""],
  ]) {
    const { sentence, cases } = await run(`systems: [postgres:${level}]
workload: { rate: 20/s, writes: 100% }
duration: 1s
answer: It ended with {loss}.`);
    t.is(sentence, `It ended with no acknowledged writes lost${suffix}.`);
    t.is(describeCaseOutcome(cases[0]!).label, `Available, no acknowledged writes lost${suffix}`);
    t.true(cases[0]!.sentence.startsWith(`Available, no acknowledged writes lost${suffix};`));
  }
});

test("a run without reads holds, and claims no consistency", async (t) => {
  const result = await run(`systems: [cassandra:ONE, dynamodb]
workload: { rate: 20/s, writes: 100% }
duration: 1s`);
  t.is(result.verdict, "holds");
  t.deepEqual(
    listEntries(result).map(({ text }) => text),
    ["No reads", "No reads"],
  );
});

test("expired rows do not count against linearizability", async (t) => {
  const { cases } = await run(`systems: [cassandra:QUORUM]
settings: { timeToLive: 1s }
workload: { rate: 10/s, keys: 5 }
duration: 4s`);
  t.is(cases[0]!.facts!.linearizability, undefined);
});

const slowClock = (system: string, seconds: number) => `systems: [${system}]
workload: { rate: 10/s, keys: 5 }
faults:
  - { at: 1s, clock-drift: leader, partsPerMillion: -800000, for: ${seconds + 1}s }
  - { at: 2s, partition: [leader, followers], for: ${seconds}s }
duration: ${seconds + 3}s`;

const lyingDisks = (system: string) => `systems: [${system}]
workload: { rate: 20/s, keys: 50 }
faults:
  - { at: 1s, lost-unsynced-writes: [storage-a, storage-b, storage-c], confirmedToo: true, for: 4s }
  - { at: 3s, crash: [storage-a, storage-b, storage-c], for: 1s }
duration: 8s`;

const oneCopy = (workload: string) => `systems: [dynamodb]
settings: { writeQuorum: 1 }
workload: { rate: 20/s, reads: strong, ${workload} }
faults: [{ at: 1s, partition: [leader, followers], for: 4s }]`;

for (const [invariant, file, seed] of [
  ["lease-exclusion", slowClock("dynamodb", 6)],
  ["relational-promotions-are-safe", slowClock("postgres:on", 50)],
  ["relational-synchronous-commits-survive", lyingDisks("postgres:on")],
  ["acknowledged-is-durable", lyingDisks("dynamodb")],
  ["mongodb-majority-writes-survive", lyingDisks("mongodb")],
  ["dynamo-version-ids-are-unique", lyingDisks("dynamo")],
  ["logs-agree", `${oneCopy("writes: 70%, keys: 20")}\nduration: 6s`, 9127],
] as const) {
  test(`${invariant} may fail outside its assumptions, unless a file expects it [check]`, async (t) => {
    const result = await run(file, seed);
    t.is(result.verdict, "holds");
    t.true(listAllowed(result.cases[0]!).includes(invariant));
    t.is(describeCaseOutcome(result.cases[0]!).tone, "bad");
    t.regex(
      explainVerdict(result),
      / failed as the database allows.*\. The database allows .* because/,
    );
    t.is((await run(`${file}\nexpect: { holds: [${invariant}] }`, seed)).verdict, "broken");
  });
}

test("with writeQuorum=1, a leader that replaces its followers may serve beside its successor [slow]", async (t) => {
  const file = `systems: [dynamodb]
settings: { writeQuorum: 1 }
workload: { rate: 20/s, writes: 100%, keys: 20 }
faults: [{ at: 1s, partition: [leader, followers], for: 6s }]
duration: 7s`;
  const result = await run(file, 26);
  t.is(result.verdict, "holds");
  t.true(listAllowed(result.cases[0]!).includes("lease-exclusion"));
  t.is((await run(`${file}\nexpect: { holds: [lease-exclusion] }`, 26)).verdict, "broken");
});

test("with writeQuorum=1, leases stay exclusive if the group's members do not change", async (t) => {
  const { cases } = await run(`systems: [dynamodb]
settings: { writeQuorum: 1 }
faults: [{ at: 1s, crash: leader, for: 100ms }]
duration: 3s
expect: { holds: [lease-exclusion] }`);
  const findCheck = (id: string) => cases[0]!.properties.find(({ name }) => name === id)!;
  t.like(findCheck("lease-exclusion"), { verdict: "holds", notGuaranteed: undefined });
});

test("with writeQuorum=1, a run continues when a former leader has the longer log", async (t) => {
  const file = `${oneCopy('keys: 30, requests: "get,add-one"')}\nduration: 8s`;
  const scenario = await parseScenario(file);
  const result = simulate(scenario, { seed: 32 });
  t.is(result.verdict, "holds");
  t.true(listAllowed(result.cases[0]!).includes("logs-agree"));
});

test("with writeQuorum=1, the writes that a diverged former leader lacks are not lost", async (t) => {
  const file = `${oneCopy("writes: 80%, keys: 20").replace("for: 4s", "for: 3s")}\nduration: 5s`;
  const { cases } = await run(file, 7);
  // The new leader reuses 23 positions of the former leader's log.
  t.like(cases[0]!.facts!.writes.losses, [{ kind: "rolled-back", count: 23 }]);
});

test("a protocol that cannot continue after an allowed loss makes the run unknown", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 20/s, writes: 100%, keys: 20 }
faults:
  - { at: 200ms, lost-unsynced-writes: [storage-a, storage-b], confirmedToo: true, for: 4s }
  - { at: 3s, crash: [storage-a, storage-b], for: 100ms }
  - { at: 3s, partition: [storage-c, [storage-a, storage-b]], for: 3s }
duration: 6s`;
  const result = await run(file, 5);
  t.is(result.verdict, "unknown");
  t.regex(result.sentence, /cannot continue, because the disk of .* lost writes/);
});

test("a clock fault excuses only the named invariants, and only while it can affect a lease", async (t) => {
  const scenario = await parseScenario(`systems: [dynamodb]
workload: { rate: 5/s }
faults: [{ at: 2s, clock-jump: leader, by: -1s }]
duration: 8s`);
  const failAt = (name: string, time: number) => {
    const invariant = defineInvariant({
      name,
      statement: "",
      source: "",
      createCheck:
        ({ world }) =>
        () =>
          world.now >= time ? "failed" : undefined,
    });
    const cases = scenario.cases.map(({ system, ...each }) => ({
      ...each,
      system: underTest(
        system,
        { ...getSystemChecks(system), invariants: [invariant] },
        getSystemDriver(system),
      ),
    }));
    return simulate({ ...scenario, cases }, { seed: 1 }).verdict;
  };
  t.deepEqual(
    [1e6, 3e6, 7e6].map((time) => failAt("lease-exclusion", time)),
    ["broken", "holds", "broken"],
  );
  t.is(failAt("logs-agree", 3e6), "broken");
});

test("every exemption names an invariant of its system", async (t) => {
  const { cases } = await parseScenario("systems: [dynamodb, dynamo, mongodb, postgres]");
  for (const { system } of cases) {
    const { invariants, invariantExemptions } = getSystemChecks(system);
    const known = [...invariants, ...detailedInvariants].map(({ name }) => name);
    const named = invariantExemptions!.flatMap((each) => each.invariants);
    t.deepEqual(
      named.filter((name) => name !== "assertions" && !known.includes(name)),
      [],
    );
  }
});

test("replicas converge late if a clock step postpones their timeouts", async (t) => {
  const { verdict, cases } = await run(`systems: [dynamodb]
table: { stream: true }
workload: { rate: 10/s, keys: 30 }
faults:
  - { at: 5s, clock-jump: leader, by: -40s }
  - { at: 2s, partition: [leader, followers], for: 6s }
duration: 10s`);
  t.is(verdict, "holds");
  t.true(cases[0]!.properties.some(({ name, lateBy }) => name === "replicas-converge" && lateBy));
});
