import test from "ava";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { type FaultSpec, healedAt } from "../../sim/faults/schedule.ts";
import { refuseUnknownTargets } from "../../sim/faults/unknown-targets.ts";
import { streamsOf } from "../../sim/kernel/random/random.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { lastCopyAtRisk, widestParting, world } from "./fault-atlas.test-helper.ts";
import { drawSchedule } from "./fault-schedule.ts";
import { mutateSchedule } from "./mutate-schedule.ts";

const ground = { ...world, duration: seconds(60) };
const drawn = (seed: number): FaultSpec[] =>
  drawSchedule({ ...ground, random: streamsOf(seed)("fault schedule"), intensity: 3 });

/** What comes of changing a schedule so many times, each time the one before. */
function descendants(seed: number, count: number): readonly FaultSpec[][] {
  const random = streamsOf(seed)("mutations");
  const line = [drawn(seed)];
  for (let index = 0; index < count; index += 1) {
    line.push(mutateSchedule(line.at(-1)!, drawn(seed + index + 1), ground, random));
  }
  return line;
}

test("however often it is changed, a schedule keeps the rules of those that are drawn [long]", (t) => {
  const known = { machines: world.machines.map(({ name }) => name), zones: world.zones };
  for (let seed = 1; seed <= 30; seed += 1) {
    for (const schedule of descendants(seed, 12)) {
      t.deepEqual(readSchedule(JSON.parse(JSON.stringify(schedule))), schedule);
      refuseUnknownTargets(schedule, known);
      t.true(healedAt(schedule) <= seconds(55));
      t.is(lastCopyAtRisk(schedule), undefined);
      t.true(widestParting(schedule) <= 50_000);
    }
  }
});

test("a change leaves most of a schedule as it was, and nearly always changes something", (t) => {
  let same = 0;
  let kept = 0;
  let all = 0;
  for (let seed = 1; seed <= 200; seed += 1) {
    const [before, after] = descendants(seed, 1).map((schedule) =>
      schedule.map((spec) => JSON.stringify(spec)),
    );
    if (before!.join() === after!.join()) same += 1;
    kept += before!.filter((spec) => after!.includes(spec)).length;
    all += before!.length;
  }
  t.true(same < 20, `${same} of 200 are the same`);
  t.true(kept / all > 0.6 && kept / all < 0.95, `${kept} of ${all} faults are left`);
});

test("the same stream makes the same changes", (t) => {
  t.deepEqual(descendants(7, 5), descendants(7, 5));
});
