import test from "ava";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { healedAt } from "../../sim/faults/schedule.test-helper.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { validateFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { computeMaxClockDivergence, findLastCopyRisk, world } from "./fault-atlas.test-helper.ts";
import { drawSchedule } from "./fault-schedule.ts";
import { mutateSchedule } from "./mutate-schedule.ts";

const ground = { ...world, duration: seconds(60) };
const drawn = (seed: number): FaultSpec[] =>
  drawSchedule({ ...ground, random: createStreams(seed)("fault schedule"), intensity: 3 });

/** Mutates a schedule `count` times in succession and returns every generation. */
function mutateRepeatedly(seed: number, count: number): readonly FaultSpec[][] {
  const random = createStreams(seed)("mutations");
  const line = [drawn(seed)];
  for (let index = 0; index < count; index += 1) {
    line.push(mutateSchedule(line.at(-1)!, drawn(seed + index + 1), ground, random));
  }
  return line;
}

test("a schedule satisfies the generator's rules after any number of mutations [slow]", (t) => {
  const known = { machines: world.machines.map(({ name }) => name), zones: world.zones };
  for (let seed = 1; seed <= 30; seed += 1) {
    for (const schedule of mutateRepeatedly(seed, 12)) {
      t.deepEqual(readSchedule(JSON.parse(JSON.stringify(schedule))), schedule);
      validateFaultTargets(schedule, known);
      t.true(healedAt(schedule) <= seconds(55));
      t.is(findLastCopyRisk(schedule), undefined);
      t.true(computeMaxClockDivergence(schedule) <= 50_000);
    }
  }
});

test("a mutation preserves most of a schedule and almost always changes something", (t) => {
  let same = 0;
  let kept = 0;
  let all = 0;
  for (let seed = 1; seed <= 200; seed += 1) {
    const [before, after] = mutateRepeatedly(seed, 1).map((schedule) =>
      schedule.map((spec) => JSON.stringify(spec)),
    );
    if (before!.join() === after!.join()) same += 1;
    kept += before!.filter((spec) => after!.includes(spec)).length;
    all += before!.length;
  }
  t.true(same < 20, `${same} of 200 are the same`);
  t.true(kept / all > 0.6 && kept / all < 0.95, `${kept} of ${all} faults are left`);
});

test("the same random stream gives the same mutations", (t) => {
  t.deepEqual(mutateRepeatedly(7, 5), mutateRepeatedly(7, 5));
});
