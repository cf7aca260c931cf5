import test from "ava";
import { clockJump } from "../../../sim/faults/clock-jump.ts";
import { lostUnsyncedWrites } from "../../../sim/faults/lost-unsynced-writes.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/failover/leader-crash.ts";
import { runScenario } from "../../engine/run.ts";

function run(faults: readonly FaultSpec[], changes: Record<string, string> = {}) {
  const cases = [{ system: leaderCrash.cases[0]!.system, expect: [] }];
  const { result } = runScenario(
    { ...leaderCrash, faults, cases, duration: seconds(2) },
    { seed: 1, changes, mode: "fast", record: false },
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

test("a group that never recovers is a failure", (t) => {
  const { verdict, outcome } = run([wipeLeader], { writeQuorum: "3", recoveryRetry: "30min" });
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
  t.regex(outcome("linearizable"), /clockBound/);
  t.is(outcome("acknowledged-writes-survive"), "holds");
});

test("a disk that lies about flushes exempts durability", (t) => {
  const { outcome } = run([
    lostUnsyncedWrites({ machine: "storage-a", confirmedToo: true, ...during }),
  ]);
  t.regex(outcome("acknowledged-writes-survive"), /reported as flushed/);
});
