import test from "ava";
import type { Observer, Step, World } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { RoleStatus } from "../contracts/system-checks.ts";
import { recordLeadership } from "./leadership-recorder.ts";

const role = { name: "replica" } as AnyRole;

const rules = { voters: ["a", "b", "c"], detectionTime: 1_000 };
const inTerm = (number: number) => ({
  rules,
  epoch: { name: "term", number, text: String(number) },
});
const follower = (term: number): RoleStatus => ({
  text: "secondary",
  state: "standby",
  obstacle: "detection",
  ...inTerm(term),
});
const candidate = (term: number): RoleStatus => ({
  text: "candidate",
  state: "electing",
  ...inTerm(term),
});
const winner = (term: number): RoleStatus => ({
  text: "elected",
  state: "recovering",
  afterElection: "catching up",
  ...inTerm(term),
});
const leader = (term: number): RoleStatus => ({
  text: "primary",
  state: "serving",
  ...inTerm(term),
});

type Change = readonly [at: number, machine: string, status: RoleStatus] | "fault";

/** Shows the recorder one step for each change. The state of a replica is its status. */
function record(...changes: readonly Change[]) {
  const recorder = recordLeadership({ invariants: [], status: (_, state) => state as RoleStatus }, [
    role,
  ]);
  const { onStep, onFault } = recorder.observer as Required<Observer>;
  const replicas = new Map<string, object>();
  for (const change of changes) {
    if (change === "fault") {
      onFault({} as never, "begin", 0 as never);
      continue;
    }
    const [now, machine, state] = change;
    const name = `${machine} ${state.group}`;
    const actor = Object.assign(replicas.get(name) ?? {}, { machine, state });
    replicas.set(name, actor);
    onStep({ actor, by: () => ({}) } as unknown as Step, { now } as World);
  }
  const explain = (from: number, until: number, resumedBy = until) =>
    recorder.explain({ from, until, resumedBy });
  return { ...recorder, explain };
}

const startup: readonly Change[] = [
  [0, "b", follower(0)],
  [1, "a", candidate(1)],
  [2, "a", winner(1)],
  [3, "a", leader(1)],
];

const failover: readonly Change[] = [
  ...startup,
  "fault",
  [1_900, "b", candidate(2)],
  [1_950, "c", candidate(2)],
  [1_980, "b", winner(2)],
  [2_400, "b", leader(2)],
];

test("the election at startup is not a failover", (t) => {
  const recorder = record(...startup);
  t.deepEqual(recorder.summarize(), {
    title: "primary",
    first: ["a"],
    takeovers: [],
    failovers: 0,
  });
  t.is(recorder.explain(0, 10).phases, undefined);
});

test("each partition elects its first leader without a failover", (t) => {
  const recorder = record(
    [1, "a", { ...leader(1), group: "first" }],
    [2, "b", { ...leader(3), group: "second" }],
  );
  t.like(recorder.summarize(), { first: ["a", "b"], failovers: 0 });
});

test("a failover is divided into detection, election, takeover and retries", (t) => {
  const recorder = record(...failover);
  t.like(recorder.summarize(), { takeovers: [{ machine: "b", at: 2_400 }], failovers: 1 });
  t.deepEqual(recorder.explain(1_000, 2_430).phases, {
    detection: 900,
    election: 80,
    takeover: 420,
    takeoverActivity: "catching up",
    retries: 30,
  });
});

test("the phases add up to the outage, whenever its first write arrived", (t) => {
  const recorder = record(...failover);
  for (let from = 1_000; from < 2_400; from += 10) {
    const { detection, election, takeover, retries } = recorder.explain(from, 2_430).phases!;
    t.is(detection + election + takeover + retries, 2_430 - from);
    t.true(Math.min(detection, election, takeover, retries) >= 0);
  }
});

test("a takeover explains an outage whose last failed write preceded it", (t) => {
  const { detection, election, takeover, retries, remaining } = record(...failover).explain(
    1_000,
    2_000,
    2_430,
  ).phases!;
  t.deepEqual([detection, election, takeover, retries, remaining], [900, 80, 20, 0, 400]);
});

test("a takeover does not explain an outage at another time", (t) => {
  const recorder = record(...failover);
  t.is(recorder.explain(1_000, 2_000).phases, undefined);
  t.is(recorder.explain(2_500, 3_000).phases, undefined);
});

test("time that no failure detector covers is unexplained", (t) => {
  const { causes, phases } = record(...failover).explain(100, 2_430);
  t.deepEqual(causes!.slice(0, 2), [
    { reason: "unexplained", from: 100, until: 900 },
    { reason: "detection", from: 900, until: 1_900 },
  ]);
  t.like(phases, { detection: 1_000, other: 800 });
});

test("a leader that is elected again takes over without a failover", (t) => {
  const recorder = record(...startup, "fault", [50, "a", candidate(2)], [60, "a", leader(2)]);
  t.like(recorder.summarize(), { takeovers: [{ machine: "a", at: 60 }], failovers: 0 });
});

test("a deposed leader that still serves in its old term does not take over", (t) => {
  const recorder = record(...failover, [2_500, "a", follower(1)], [2_600, "a", leader(1)]);
  t.is(recorder.summarize()?.takeovers.length, 1);
});

test("replacing an idle leader that never took a step is a failover", (t) => {
  const recorder = record([5, "b", follower(1)], "fault", [90, "b", leader(2)]);
  t.is(recorder.summarize()?.failovers, 1);
});

test("a system without epochs has no leadership", (t) => {
  t.is(record([1, "a", { text: "node", state: "serving" }]).summarize(), undefined);
});
