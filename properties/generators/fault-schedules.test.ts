import test from "ava";
import * as fc from "fast-check";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { findCounterexample } from "./counterexample.test-helper.ts";
import { faultDurations } from "./draw-fault.ts";
import { computeMaxClockDivergence, findLastCopyRisk, world } from "./fault-atlas.test-helper.ts";
import { faultSchedules } from "./fault-schedules.ts";

const schedules = faultSchedules({ ...world, duration: seconds(60), intensity: 2 });

/** Returns the minimal schedule that fast-check finds for which the predicate is false. */
const findMinimalSchedule = (predicate: (schedule: FaultSpec[]) => boolean) =>
  findCounterexample(schedules, predicate, { numRuns: 1_000 });

test("shortened schedules stay valid and satisfy the fault atlas", async (t) => {
  await fc.assert(
    fc.property(schedules, (schedule) => {
      t.is(findLastCopyRisk(schedule), undefined);
      t.true(computeMaxClockDivergence(schedule) <= 50_000);
      t.deepEqual(readSchedule(JSON.parse(JSON.stringify(schedule))), schedule);
    }),
  );
});

test("a failure shrinks to the one fault that causes it, at the minimum duration for its kind", async (t) => {
  for (const kind of ["crash", "cut", "clock-drift"] as const) {
    const [fault, ...more] = await findMinimalSchedule((schedule) =>
      schedule.every((spec) => spec.kind !== kind),
    );
    t.is(fault?.kind, kind);
    t.deepEqual(more, []);
    const slack = (faultDurations[kind].max - faultDurations[kind].min) / 500;
    t.true(getFaultEnd(fault!) - fault!.from <= faultDurations[kind].min + slack);
  }
});

test("a failure that needs two concurrent faults keeps both, shortened as far as they still overlap", async (t) => {
  const overlap = (schedule: readonly FaultSpec[]) => {
    const cut = schedule.find(({ kind }) => kind === "cut");
    const crash = schedule.find(({ kind }) => kind === "crash");
    if (cut === undefined || crash === undefined) return false;
    return cut.from < getFaultEnd(crash) && crash.from < getFaultEnd(cut);
  };
  const both = await findMinimalSchedule((schedule) => !overlap(schedule));
  t.is(both.length, 2);
  t.true(overlap(both));
});

test("the empty schedule is the smallest", async (t) => {
  t.deepEqual(await findMinimalSchedule(() => false), []);
});
