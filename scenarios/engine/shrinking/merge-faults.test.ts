import test from "ava";
import { CheckFailure, everySeedHolds, holds, linearizable } from "../../../api/index.ts";
import { clog } from "../../../sim/faults/clog.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { loadRaftExample } from "../testing/raft-example.test-helper.ts";
import { abd } from "./abd.test-helper.ts";
import { mergeFaults, replaceChains } from "./merge-faults.ts";
import type { ShrinkPass } from "./reduction.ts";
import type { Script } from "./script.ts";

const during = (from: number, until: number) => ({ from: ms(from), until: ms(until) });

const isolate = (zone: string, from: number, until: number) =>
  networkPartition({
    groups: [[zone], ["a", "b", "c"].filter((other) => other !== zone)],
    ...during(from, until),
  });

/** Applies a pass to a run that fails whenever `fails` accepts its faults. */
function applyPass(
  pass: ShrinkPass,
  faults: readonly FaultSpec[],
  fails: (faults: readonly FaultSpec[]) => boolean = () => true,
) {
  const trials = {
    findFailure: (script: Script) => (fails(script.faults) ? { script } : undefined),
  };
  return pass({ script: { faults } } as never, undefined as never, trials as never).script.faults;
}

test("equal faults are merged if they are adjacent or overlap, and keep the first ID", (t) => {
  const faults = [
    isolate("a", 10, 20),
    isolate("b", 15, 25),
    isolate("a", 20, 50),
    isolate("a", 30, 40),
    isolate("a", 51, 60),
  ].map((fault, id) => ({ ...fault, id }));
  t.deepEqual(applyPass(mergeFaults, faults), [
    { ...isolate("a", 10, 50), id: 0 },
    faults[1],
    faults[4],
  ]);
  t.is(
    applyPass(mergeFaults, faults, () => false),
    faults,
  );
});

test("faults on different kinds of message are not merged", (t) => {
  const hold = (message: string, from: number, until: number) =>
    clog({ message, ...during(from, until) });
  const faults = [hold("vote", 10, 20), hold("append", 20, 30), hold("append", 30, 40)];
  t.deepEqual(applyPass(mergeFaults, faults), [faults[0], hold("append", 20, 40)]);
});

test("a chain is replaced by the one longer fault with which the check still fails", (t) => {
  const down = (from: number, until: number) => crash({ machine: "n", ...during(from, until) });
  const chain = [down(10, 11), isolate("a", 20, 30), isolate("b", 40, 50), down(60, 61)];
  const has = (wanted: FaultSpec) => (faults: readonly FaultSpec[]) =>
    faults.some((each) => JSON.stringify({ ...each, ...during(0, 1) }) === JSON.stringify(wanted));
  t.deepEqual(applyPass(replaceChains, chain, has(down(0, 1))), [down(10, 61)]);
  t.deepEqual(applyPass(replaceChains, chain, has(isolate("b", 0, 1))), [isolate("b", 10, 61)]);
});

test("a disk fault is not extended, and a crash never starts earlier", (t) => {
  const faults = [
    slowDisk({ machine: "n", ...during(10, 11) }),
    crash({ machine: "n", ...during(20, 21) }),
  ];
  t.is(applyPass(replaceChains, faults), faults);
});

test("twelve short partitions of a stale Raft leader shrink to one [slow]", async (t) => {
  const system = await loadRaftExample(t);
  const scenario = {
    ...abd,
    duration: seconds(2),
    faults: Array.from({ length: 12 }, (_, index) =>
      isolate("a", 500 + 60 * index, 560 + 60 * index),
    ),
    cases: [{ system, expect: [holds(linearizable)] }],
  };
  const { shrunk, message } = t.throws(
    () => everySeedHolds(scenario, { seeds: 20, bug: "local-reads" }),
    { instanceOf: CheckFailure },
  );
  t.is(shrunk.faults.length, 1, message);
  t.regex(message, /\(from \d+ requests and 12 faults in 2\ss\)/);
  t.notRegex(message, /random draws pinned/);
});
