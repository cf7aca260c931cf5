import test from "ava";
import { crash } from "../../../faults/crash.ts";
import { networkPartition } from "../../../faults/cut.ts";
import { pause } from "../../../faults/pause.ts";
import { wipe } from "../../../faults/wipe.ts";
import { ms, seconds, us } from "../../../kernel/time.ts";
import type { SplitTrial } from "./splitting.test-helper.ts";
import { runSplit, soon } from "./splitting.test-helper.ts";

/**
 * The split is requested at 1 s, and the leader logs it after half a millisecond of network delay.
 */
const told = [soon(1_000, "8")];
const short = { told, perSecond: 600, duration: seconds(3) } satisfies SplitTrial;

test("three generations of splits under load cause no lost writes or stale reads [slow]", (t) => {
  const generations = [soon(1_000, "8"), soon(2_000, "4"), soon(2_500, "c", "orders.1")];
  const { broken, result } = runSplit(
    { told: generations, splits: 3, duration: seconds(4) },
    1,
    "check",
  );
  t.deepEqual(broken, []);
  t.is(result.measures.elections?.value, 3, "each child elects a leader, once");
  const { value = 0 } = result.measures.writeLatencyMax ?? {};
  t.true(value > 20 && value < 150, `the pause shows, and is short: ${value} ms`);
});

test("a duplicate split request, or one for a key that has moved, causes no extra split [slow]", (t) => {
  const again = [soon(1_000, "8"), soon(1_001, "8"), soon(1_500, "8"), soon(1_800, "a")];
  const { broken, result } = runSplit({ ...short, told: again }, 2);
  t.deepEqual(broken, []);
  t.is(result.measures.elections?.value, 1);
});

/**
 * Crash times: before the split is logged, during replication, around its commit, and during the
 * child's election.
 */
const moments = [300, 700, 900, 1_100, 1_400, 1_800, 2_200, 3_000, 20_500, 22_500, 24_000];

for (const machine of ["storage-a-1", "storage-b-1"]) {
  const who = machine === "storage-a-1" ? "the leader's machine" : "a follower's machine";
  test(`${who} can crash at any time around a split [slow]`, (t) => {
    for (const [index, moment] of moments.entries()) {
      const from = us(1_000_000 + moment);
      const faults = [crash({ machine, from, until: us(from + 1_200_000) })];
      const { broken } = runSplit({ ...short, faults }, 1 + index);
      t.deepEqual(broken, [], `at ${moment} µs after the order`);
    }
  });
}

test("a split happens exactly once if all three machines crash right after it [slow]", (t) => {
  const faults = ["a", "b", "c"].map((zone) =>
    crash({ machine: `storage-${zone}-1`, from: us(1_002_500), until: ms(1_600) }),
  );
  t.deepEqual(runSplit({ ...short, faults }, 5).broken, []);
});

test("a leader that is paused while its successor splits does not serve the moved keys [slow]", (t) => {
  const orders = [soon(1_000, "8"), soon(4_500, "8"), soon(5_000, "8")];
  const faults = [pause({ machine: "storage-a-1", from: us(1_000_900), until: ms(4_700) })];
  t.deepEqual(runSplit({ ...short, told: orders, faults, duration: seconds(7) }, 3).broken, []);
});

test("a member that skips the split by installing a snapshot still hosts the child [slow]", (t) => {
  const sides = [["storage-c-1"], ["storage-a-1", "storage-b-1"]];
  const faults = [
    networkPartition({ groups: sides, from: ms(500), until: seconds(4) }),
    wipe({ machine: "storage-c-1", from: seconds(3), until: ms(3_200) }),
  ];
  const trial = { ...short, faults, duration: seconds(6) };
  t.deepEqual(runSplit({ ...trial, reaches: "split-caught-up" }, 4).broken, []);
  const options = { bugs: ["copy-goes-past-a-split" as const] };
  const { broken: caught } = runSplit({ ...trial, options }, 4);
  t.true(
    caught.some((reason) => reason.startsWith("replication-groups-cover-all-keys")),
    caught.join(),
  );
});

test("splits stay consistent under random faults [slow]", (t) => {
  const orders = [
    soon(2_000, "8"),
    soon(3_000, "8"),
    soon(4_000, "4"),
    soon(5_000, "c", "orders.1"),
  ];
  for (const seed of [1, 2, 3]) {
    const trial: SplitTrial = {
      told: orders,
      kinds: ["crash", "pause", "cut", "packet-loss", "duplication", "slow-disk", "wipe"],
      duration: seconds(7),
      perSecond: 200,
      options: { recordsPerCheckpoint: 200, retainedLogRecords: 20 },
    };
    t.deepEqual(runSplit(trial, seed).broken, [], `seed ${seed}`);
  }
});
