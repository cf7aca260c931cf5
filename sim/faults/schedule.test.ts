import test from "ava";
import type { Fault } from "../kernel/fault.ts";
import { ms, us } from "../kernel/time.ts";
import { clockDrift } from "./clock-drift.ts";
import { crash } from "./crash.ts";
import { networkPartition } from "./cut.ts";
import { everyKind } from "./every-kind.test-helper.ts";
import { faultKindNames } from "./kinds.ts";
import {
  byPhase,
  faultWindow,
  lostByPhase,
  noted,
  runPingCluster,
  sent,
} from "./ping.test-helper.ts";
import { healedAt } from "./schedule.test-helper.ts";
import { createFault, getFaultEnd } from "./schedule.ts";
import { slowLink } from "./slow-link.ts";

test("every kind creates a fault that has the right name and times and has an effect", (t) => {
  t.deepEqual(
    everyKind.map(({ kind }) => kind),
    faultKindNames.slice(),
  );
  for (const spec of everyKind) {
    const fault: Fault = createFault(spec);
    t.is(fault.name, spec.kind);
    t.deepEqual([fault.from, fault.until] as number[], [spec.from, getFaultEnd(spec)]);
    t.not(fault.about, "");
    t.true(fault.begin !== undefined || fault.filter !== undefined, spec.kind);
  }
});

test("a schedule heals at its latest end time, even if that is not the last fault's", (t) => {
  const machine = "storage-a";
  const long = crash({ machine, from: us(10), until: us(90) });
  const short = crash({ machine, from: us(20), until: us(30) });
  t.is(healedAt([long, short]), us(90));
  t.is(healedAt([{ kind: "clock-jump", machine, by: us(5), from: us(95) }, long]), us(95));
  t.is(healedAt([]), us(0));
});

test("faults of different kinds can be active at the same time", (t) => {
  const run = runPingCluster([
    slowLink({ delay: ms(7), jitter: ms(0), between: [["b"], ["c"]], ...faultWindow }),
    networkPartition({ groups: [["a"], ["b", "c"]], ...faultWindow }),
    clockDrift({ machine: "storage-b", partsPerMillion: 10_000, ...faultWindow }),
    crash({ machine: "storage-a-2", ...faultWindow }),
  ]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-b")), [0, 150, 0]);
  t.deepEqual(noted(run, "storage-a-2", "started").length, 2);
  const { during } = byPhase(sent(run, "storage-b", "storage-c"), ({ sentAt }) => sentAt);
  t.true(during.every(({ sentAt, now }) => now - sentAt === 8_000));
  const { clock, at } = noted(run, "storage-b", "ticked").at(-1)!;
  t.is(clock - at, 3_000);
});

test("the cluster returns to normal after all kinds of faults overlap", (t) => {
  const run = runPingCluster(everyKind);
  const healed = healedAt(everyKind) + ms(50);
  t.true(healed < 900_000);

  const { sent: count, copied, delivered, dropped, inFlight } = run.simulation.world.traffic();
  t.is(count + copied, delivered + dropped + inFlight);
  t.not(copied, 0);

  for (const machine of ["storage-a", "storage-b", "storage-c", "storage-a-2"]) {
    const ticks = noted(run, machine, "ticked").filter(({ at }) => at > healed);
    const steps = ticks.slice(1).map(({ at }, index) => at - ticks[index]!.at);
    t.deepEqual([...new Set(steps)], [2_000], machine);
    const clocks = ticks.slice(1).map(({ clock }, index) => clock - ticks[index]!.clock);
    t.deepEqual([...new Set(clocks)], [2_000], machine);
    const flushes = noted(run, machine, "flushed").filter(({ at }) => at > healed);
    t.true(flushes.length >= ticks.length - 3, machine);
  }
  const later = run.messages.filter(({ sentAt }) => sentAt > healed);
  t.true(later.length > 1_000);
  t.true(later.every(({ fate, sentAt, now }) => fate === "delivered" && now - sentAt === 1_000));
});

test("the same schedule and seed give the same run, also in check mode", (t) => {
  const print = (options: Parameters<typeof runPingCluster>[1]) =>
    runPingCluster(everyKind, options).simulation.fingerprint();
  const first = print({ seed: 1 });
  t.is(print({ seed: 1 }), first);
  t.is(print({ seed: 1, mode: "check" }), first);
  t.not(print({ seed: 2 }), first);
});
