import test from "ava";
import { clockJump } from "../../../sim/faults/clock-jump.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { lostUnsyncedWrites } from "../../../sim/faults/lost-unsynced-writes.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../../engine/run.ts";

function run(faults: readonly FaultSpec[], changes: Record<string, string> = {}) {
  const cases = [{ system: leaderCrash.cases[0]!.system, expect: [] }];
  const { result } = runScenario(
    { ...leaderCrash, faults, cases, duration: seconds(2) },
    { seed: 1, settings: changes, mode: "fast", record: false },
  ).recording;
  const { verdict, properties, evidence } = result.cases[0]!;
  const outcome = (check: string) =>
    properties.find(({ name }) => name === check)?.verdict ??
    evidence?.skipped.find(({ name }) => name === check)?.reason ??
    "absent";
  return { verdict, outcome };
}

const during = { from: seconds(1), until: seconds(1.5) };
const wipeLeader = wipe({ machine: "storage-a", ...during });

test("a group that writes to all three disks recovers from a wiped leader", (t) => {
  const { verdict, outcome } = run([wipeLeader], { writeQuorum: "3" });
  t.deepEqual(
    [verdict, outcome("recovers-after-healing"), outcome("groups-recover")],
    ["holds", "holds", "holds"],
  );
});

test("a group that never recovers is a failure [slow]", (t) => {
  const { verdict, outcome } = run([wipeLeader], {
    writeQuorum: "3",
    recoveryRetryInterval: "30min",
  });
  t.deepEqual(
    [verdict, outcome("recovers-after-healing"), outcome("groups-recover")],
    ["broken", "broken", "broken"],
  );
});

test("losing two disks at once exempts recovery but not linearizability", (t) => {
  const { outcome } = run([wipeLeader, wipe({ machine: "storage-b", ...during })]);
  t.regex(outcome("recovers-after-healing"), /storage-a and storage-b lost their disks/);
  t.is(outcome("linearizable"), "holds");
});

test("only a clock error above the bound exempts linearizability, and never durability", (t) => {
  const jump = (by: number) =>
    run([clockJump({ machine: "storage-b", by: ms(by), from: seconds(1) })]).outcome;
  t.is(jump(50)("linearizable"), "holds");
  const outcome = jump(51);
  t.regex(outcome("linearizable"), /leaseSafetyMargin/);
  t.is(outcome("acknowledged-writes-survive"), "holds");
});

test("a disk that lies about flushes exempts durability only if it loses writes", (t) => {
  const machine = "storage-a";
  const lyingDisk = lostUnsyncedWrites({ machine, confirmedToo: true, ...during });
  t.is(run([lyingDisk]).outcome("acknowledged-writes-survive"), "holds");
  const from = (during.until - ms(1)) as Duration;
  const { outcome } = run([lyingDisk, crash({ machine, from, until: during.until })]);
  t.regex(outcome("acknowledged-writes-survive"), /reported as flushed/);
});

/** Runs a group next to a role that reports a leadership transfer every second until `until`. */
function runWithHandovers(until: number) {
  const role: Role<object, never, never, object> = {
    name: "handovers",
    start(_self, _setup, _disk, _at, effects) {
      effects.setTimer("again", seconds(1), seconds(1));
      return {};
    },
    handle(_state, { at }, effects) {
      effects.mark("hand-over-begun");
      if (at < until) effects.setTimer("again", seconds(1), seconds(1));
    },
  };
  const group = leaderCrash.cases[0]!.system;
  const looping = place({ address: "handovers" as Address, machine: "storage-a", role, setup: {} });
  const system: System = {
    ...group,
    with: () => system,
    deploy(layout) {
      const deployment = group.deploy(layout);
      return { ...deployment, placements: [...deployment.placements, looping] };
    },
  };
  return runScenario(
    { ...leaderCrash, faults: [], cases: [{ system, expect: [] }], duration: seconds(1) },
    { seed: 1, mode: "fast", record: false },
  ).recording.result.cases[0]!;
}

test("a run waits for late leadership transfers, but fails if they never end", (t) => {
  t.like(runWithHandovers(seconds(25)), { verdict: "holds", evidence: { skipped: [] } });
  const { properties, virtualTime } = runWithHandovers(Number.POSITIVE_INFINITY);
  t.deepEqual(
    properties
      .filter(({ verdict }) => verdict !== "holds")
      .map(({ name, verdict }) => [name, verdict]),
    [["splits-and-repairs-finish", "broken"]],
  );
  // The deadline is within 70 s. Five minutes confirm the failure, and polls are 25% apart.
  t.true(virtualTime < seconds(1.25 * (70 + 300)));
});
