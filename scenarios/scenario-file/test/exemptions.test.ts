import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { defineHistoryCheck } from "../../../properties/contracts/property.ts";
import {
  getSystemChecks,
  getSystemDriver,
  underTest,
} from "../../../properties/contracts/system-checks.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file.ts";

const run = async (text: string, bug?: string) =>
  simulate(await parseScenario(text), { seed: 1, ...(bug && { bug }) });
const findCheck = ({ cases }: RunResult, check: string) =>
  cases[0]!.properties.find(({ name }) => name === check);
const findSkipped = ({ cases }: RunResult, check: string) =>
  cases[0]!.evidence!.skipped.find(({ name }) => name === check);

const clockJumpAt = (time: string) => `systems: [dynamodb-partition]
settings: { firstLeader: a }
workload: { rate: 50/s, writes: 50%, keys: 3, reads: strong }
faults:
  - { at: 1s, isolate: a, for: 6s }
  - { at: ${time}, clock-jump: storage-c, by: 1s }
duration: 8s`;

test("a clock jump excuses only the stale reads that follow it [slow]", async (t) => {
  const late = await run(clockJumpAt("7500ms"), "read-without-lease");
  t.is(late.verdict, "broken");
  t.like(findCheck(late, "linearizable"), { verdict: "broken", notGuaranteed: undefined });
  t.is(late.cases[0]!.facts!.linearizability!.notGuaranteed, undefined);
  const early = await run(clockJumpAt("2s"), "read-without-lease");
  t.like(findSkipped(early, "linearizable"), { cause: "not-guaranteed" });
  t.is((await run(clockJumpAt("7500ms"))).verdict, "holds");
});

for (const check of ["linearizable", "no-stale-reads"]) {
  test(`an expected ${check} was guaranteed if it failed before the fault [slow]`, async (t) => {
    const findStanding = async (time: string) => {
      const file = `${clockJumpAt(time)}\nexpect: { holds: [${check}] }`;
      const result = findCheck(await run(file, "read-without-lease"), check)!;
      t.is(result.verdict, "broken");
      return result.notGuaranteed;
    };
    t.is(await findStanding("7500ms"), undefined);
    t.regex((await findStanding("2s"))!, /clocks can diverge/);
  });
}

test("a check that fails before its exemption runs once", async (t) => {
  const scenario = await parseScenario(clockJumpAt("7500ms"));
  const { system } = scenario.cases[0]!;
  const checks = getSystemChecks(system);
  const declared = checks.guarantees!.find(({ kind }) => kind === "linearizability")!;
  let calls = 0;
  const property = defineHistoryCheck({
    ...linearizable,
    check(history) {
      calls += 1;
      return linearizable.check(history);
    },
  });
  const guarantees = [{ ...declared, property }];
  const counting = underTest(system, { ...checks, guarantees }, getSystemDriver(system));
  const cases = [{ ...scenario.cases[0]!, system: counting }];
  t.is(simulate({ ...scenario, cases }, { seed: 1, bug: "read-without-lease" }).verdict, "broken");
  t.is(calls, 1);
});

test("a lying disk that loses nothing does not excuse a wrong GSI [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }], partitions: 1 }
workload: { rate: 30/s, writes: 100%, keys: 10, attributes: { state: { values: 5 } } }
faults:
  - { at: 4s, lost-unsynced-writes: storage-c, confirmedToo: true, for: 100ms }
  - { at: 4800ms, crash: storage-c, for: 100ms }
duration: 5s`;
  t.is((await run(file, "old-entry-stays")).verdict, "broken");
});

test("a crash just after a disk has lied excuses the lost writes", async (t) => {
  const result = await run(`systems: [postgres:on]
workload: { rate: 10/s, writes: 100%, keys: 300 }
faults:
  - { at: 1s, lost-unsynced-writes: [storage-a, storage-b, storage-c], confirmedToo: true, for: 2s }
  - { at: 3005ms, crash: [storage-a, storage-b, storage-c], for: 1s }
duration: 5s`);
  t.is(result.verdict, "holds");
  t.not(result.cases[0]!.facts!.writes.losses.length, 0);
  t.regex(findSkipped(result, "acknowledged-writes-survive")!.reason, /reported as flushed/);
});

const lyingDisk = (disks: string, duration: string) => `systems: [dynamodb-partition]
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 1ms, lost-unsynced-writes: ${disks}, confirmedToo: true, for: ${duration} }]
duration: 3s`;

test("a lying disk excuses an invariant only while it holds a falsely flushed record", async (t) => {
  const brief = await run(lyingDisk("storage-c", "1ms"), "ack-before-quorum");
  t.is(brief.verdict, "broken");
  t.like(findCheck(brief, "acknowledged-is-durable"), { verdict: "broken", expected: "holds" });
  const lasting = await run(lyingDisk("[storage-a, storage-b]", "2s"));
  t.is(lasting.verdict, "holds");
  t.like(findCheck(lasting, "acknowledged-is-durable"), { verdict: "broken", expected: "broken" });
});

test("with writeQuorum=1, a fault without a failover excuses nothing", async (t) => {
  const runWith = (fault: string) =>
    run(`systems: [dynamodb-partition:strong]
settings: { writeQuorum: 1 }
faults: [{ at: 1s, ${fault}, for: 500ms }]
duration: 2s`);
  t.is(findSkipped(await runWith("slow-disk: leader, factor: 2"), "linearizable"), undefined);
  t.truthy(findSkipped(await runWith("crash: leader"), "acknowledged-writes-survive"));
});

test("only a very slow clock lets an isolated MongoDB primary stay [slow]", async (t) => {
  const findStepDown = async (partsPerMillion: number) => {
    const result = await run(`systems: [mongodb]
settings: { firstLeader: a, electionTimeout: 2s }
workload: { rate: 2/s }
faults:
  - { at: 1s, isolate: a, for: 8s }
  - { at: 1s, clock-drift: storage-a, partsPerMillion: ${partsPerMillion}, for: 8s }
duration: 10s`);
    t.is(result.verdict, "holds");
    return findCheck(result, "mongodb-isolated-primaries-step-down");
  };
  t.like(await findStepDown(-950_000), { verdict: "broken", expected: "broken" });
  for (const drift of [-10_000, 950_000])
    t.like(await findStepDown(drift), { verdict: "holds", notGuaranteed: undefined });
});

test("a lying disk had an effect if a crash after the fault lost its writes [slow]", async (t) => {
  const { verdict, cases } = await run(`systems: [postgres]
workload: { rate: 10/s, writes: 100%, keys: 300 }
faults:
  - { at: 1s, lost-unsynced-writes: [storage-a, storage-b, storage-c], confirmedToo: true, for: 2s }
  - { at: 3005ms, crash: [storage-a, storage-b, storage-c], for: 1s }
duration: 5s
expect: { metrics: { lost: { min: 1 } } }`);
  t.is(verdict, "holds");
  t.notRegex(cases[0]!.warnings?.join() ?? "", /no effect/);
});

const skewedCassandra = (machine: string, source: string) => `systems: [cassandra:QUORUM]
settings: { clockError: 0s, timestampSource: ${source} }
workload: { rate: 20/s, writes: 100%, keys: 10, readBack: { after: 0ms } }
faults: [{ at: 1s, clock-offset: ${machine}, by: -1s }]
duration: 5s
expect: { holds: [no-stale-reads] }`;

test("a clock fault excuses Cassandra's stale reads only if that clock assigns timestamps", async (t) => {
  const check = async (machine: string, source: string) =>
    findCheck(await run(skewedCassandra(machine, source)), "no-stale-reads");
  const excused = {
    verdict: "broken",
    notGuaranteed: "with clock error, timestamps need not follow real time",
  };
  t.like(await check("storage-b", "client"), { verdict: "holds", notGuaranteed: undefined });
  t.like(await check("storage-b", "coordinator"), excused);
  t.like(await check("clients-b", "client"), excused);
});

test("a secondary's stale read is explained by its level, and not by a failover", async (t) => {
  const result = await run(`systems: [mongodb:w:1+local]
settings: { readPreference: secondary }
workload: { rate: 20/s, writes: 100%, readBack: { after: 0ms } }
duration: 2s
expect: { holds: [no-stale-reads] }`);
  t.regex(findCheck(result, "no-stale-reads")!.notGuaranteed!, /^a read with readPreference=sec/);
});
