import test from "ava";
import { recoversAfterHealing } from "../../../../properties/checks/histories/recovers-after-healing.ts";
import { withEstimatedDeadlines } from "../../../../properties/contracts/estimated-deadlines.ts";
import type { Guarantee } from "../../../../properties/contracts/guarantee.ts";
import { defineFinalCheck } from "../../../../properties/contracts/property.ts";
import { type SystemChecks, underTest } from "../../../../properties/contracts/system-checks.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { crash } from "../../../../sim/faults/crash.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import { minutes, ms, seconds } from "../../../../sim/kernel/time.ts";
import { region } from "../../../../sim/parts/replication/region.ts";
import localIndexReads from "../../../catalog/generated/local-index-reads.generated.ts";
import { singleCopy } from "../../../systems/single-copy.ts";
import type { Scenario } from "../../scenario.ts";
import { simulate } from "../../testing/simulate.ts";
import { prepare } from "../prepare/prepare.ts";
import { rerunWithObservers } from "../record/rerun.ts";
import { traceScenario } from "../record/trace-printer.ts";
import { runCase } from "../run-case.ts";

/** The workload ends at 1 s, the final reads start at 1.1 s, and the recovery time is 5 s. */
const createScenario = (
  checks: Partial<SystemChecks>,
  changes: Partial<Scenario> = {},
): Scenario => ({
  ...{ name: "hasty", question: "", source: "", claims: [], seeds: { first: 1, count: 1 } },
  topology: { zones: [{ name: "a", machines: 1, clients: 1 }], ...region },
  workload: openLoop({
    arrivals: poisson({ perSecond: 30 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 2 }),
  }),
  faults: [],
  duration: seconds(1),
  settle: ms(100),
  finalReads: ms(100),
  cases: [{ system: underTest(singleCopy(), { invariants: [], ...checks }), expect: [] }],
  ...changes,
});

function convergesAt(time: number, more: Partial<Guarantee> = {}): Guarantee {
  const property = defineFinalCheck({
    ...{ kind: "final", name: "converges", statement: "", source: "" },
    check: ({ now }) => ({ verdict: now >= time ? "holds" : "broken", checked: 1, reason: "" }),
  });
  return { kind: "convergence", property, scope: "", ...more };
}

const run = (checks: Partial<SystemChecks>) => simulate(createScenario(checks)).cases[0]!;

test("a run that is quiet at its planned end is not extended", (t) => {
  const result = run({ guarantees: [convergesAt(0, { precedesFinalReads: true })] });
  t.like(result, { verdict: "holds", virtualTime: ms(1_200), fingerprint: run({}).fingerprint });
  t.deepEqual(result.evidence!.skipped, []);
});

test("a run continues until the system converges, and fails if that is not in time", (t) => {
  const late = run({ guarantees: [convergesAt(seconds(3))] });
  t.is(late.verdict, "holds");
  t.true(late.virtualTime < seconds(3.5));
  const never = run({ guarantees: [convergesAt(seconds(60))] });
  t.is(never.verdict, "broken");
  t.true(never.virtualTime >= seconds(6) && never.virtualTime < seconds(8));
});

test("a check that held before its deadline does not fail for a momentary difference", (t) => {
  const lastPoll = run({ guarantees: [convergesAt(seconds(60))] }).virtualTime;
  const getVerdict = (holds: (now: number) => boolean) => {
    const property = defineFinalCheck({
      ...{ kind: "final", name: "flickers", statement: "", source: "" },
      check: ({ now }) => ({ verdict: holds(now) ? "holds" : "broken", checked: 1, reason: "" }),
    });
    return run({ guarantees: [convergesAt(seconds(3)), convergesAt(0, { property })] }).verdict;
  };
  const isEarly = (now: number) => now < seconds(2);
  const isLate = (now: number) => now > lastPoll + ms(30);
  const isEarlyOrLate = (now: number) => isEarly(now) || isLate(now);
  t.deepEqual([isEarlyOrLate, isEarly, isLate].map(getVerdict), ["holds", "broken", "broken"]);
});

const runEstimated = (guarantee: Guarantee) =>
  run(withEstimatedDeadlines({ invariants: [], timing: () => ({}), guarantees: [guarantee] }));

test("an estimated deadline fails only after five more minutes", (t) => {
  const late = runEstimated(convergesAt(seconds(60)));
  t.is(late.verdict, "holds");
  t.like(late.properties[0], { name: "converges", lateBy: late.virtualTime - seconds(6) });
  t.is(runEstimated(convergesAt(seconds(3))).properties[0]!.lateBy, undefined);
  const never = runEstimated(convergesAt(minutes(10)));
  t.is(never.verdict, "broken");
  t.true(never.virtualTime > minutes(5));
});

test("an exemption that arises during the wait does not excuse the failure", (t) => {
  const exemption: Guarantee["exemption"] = ({ world }) =>
    world.now > minutes(1) ? "records have expired" : undefined;
  t.is(runEstimated(convergesAt(minutes(10), { exemption })).verdict, "broken");
});

test("only a backlog that shrinks prolongs the wait", (t) => {
  const guarantees = [
    convergesAt(seconds(60), { dueAt: ({ progressedAt }) => progressedAt + seconds(5) }),
  ];
  t.is(run({ guarantees, measureBacklog: ({ now }) => seconds(60) - now }).verdict, "holds");
  let polls = 0;
  t.is(run({ guarantees, measureBacklog: () => 1 + (polls++ % 2) }).verdict, "broken");
});

test("a guarantee that is due after more than 30 minutes is checked only if it already holds", (t) => {
  const dueAt = () => minutes(60);
  t.deepEqual(run({ guarantees: [convergesAt(0, { dueAt })] }).evidence!.skipped, []);
  const { evidence, virtualTime } = run({ guarantees: [convergesAt(minutes(50), { dueAt })] });
  t.like(evidence!.skipped, [{ name: "converges", cause: "too-large" }]);
  t.is(virtualTime, ms(1_200));
});

test("the final reads wait for recovery from the last fault, also in reruns and traces", (t) => {
  const scenario = createScenario(
    { guarantees: [{ kind: "recovery", property: recoversAfterHealing, scope: "" }] },
    { faults: [crash({ machine: "store", from: ms(500), until: ms(900) })] },
  );
  const options = { seed: 1, changes: {} };
  const { chosen, name, assembled } = prepare(scenario, options)[0]!;
  const { recording, ending } = runCase(chosen, name, assembled, {
    ...{ seed: 1, mode: "check", record: true, coverage: true, usage: false, others: new Map() },
    ...{ maxEvents: undefined, scratch: undefined, onProgress: undefined },
  });
  t.is(recording.result.verdict, "holds");
  const finalReads = recording.operations.filter(({ phase }) => phase === "audit");
  t.is(finalReads.length, 2);
  t.true(finalReads.every(({ invoked }) => invoked >= ms(5_900)));

  let lastStepAt = 0;
  const observer: Observer = {
    onStep: (_step, { now }) => {
      lastStepAt = now;
    },
  };
  rerunWithObservers(assembled, 1, [{ recorder: { observer }, until: minutes(1) }], ending);
  t.is(lastStepAt, finalReads[1]!.completed!);

  const lines: string[] = [];
  traceScenario(scenario, options, (line) => lines.push(line));
  t.true(lines.some((line) => line.includes(`done r${finalReads[1]!.request}`)));
  t.true(lines.some((line) => line.includes("start-final-reads from")));
});

test("local-index-reads checks its queries and convergence [slow]", (t) => {
  for (const { evidence, properties } of simulate(localIndexReads, { seed: 4242 }).cases.slice(
    0,
    3,
  )) {
    // The workload has no gets, so it gives no evidence of linearizability.
    t.deepEqual(
      evidence!.skipped.map(({ name }) => name),
      ["linearizable"],
    );
    t.true(properties.find(({ name }) => name === "queries-are-correct")!.checked > 100);
  }
});

test("a run can end with its final reads, but still waits for its guarantees", (t) => {
  const getEnd = (endsAfterFinalReads: boolean, convergenceTime = 0) => {
    const guarantees = [convergesAt(convergenceTime)];
    const changes = { finalReads: seconds(4), endsAfterFinalReads };
    const result = simulate(createScenario({ guarantees }, changes));
    t.is(result.verdict, "holds");
    return result.virtualTime;
  };
  t.is(getEnd(false), ms(5_100));
  t.is(getEnd(true), ms(1_190));
  t.true(getEnd(true, seconds(3)) >= seconds(3));
});
