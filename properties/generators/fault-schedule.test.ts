import test from "ava";
import * as fc from "fast-check";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { healedAt } from "../../sim/faults/schedule.test-helper.ts";
import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { validateFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import { faultDurations } from "./draw-fault.ts";
import {
  computeMaxClockDivergence,
  destroys,
  findLastCopyRisk,
  storage,
  world,
} from "./fault-atlas.test-helper.ts";
import { type RandomFaultKind, randomFaultKinds } from "./fault-parameters.ts";
import { drawSchedule, type ScheduleOptions } from "./fault-schedule.ts";

const drawn = (seed: number, options: Partial<ScheduleOptions> = {}): FaultSpec[] =>
  drawSchedule({
    random: createStreams(seed)("fault schedule"),
    ...world,
    duration: seconds(60),
    ...options,
  });

const many = (count: number, options: Partial<ScheduleOptions> = {}): readonly FaultSpec[][] =>
  Array.from({ length: count }, (_, index) => drawn(index + 1, options));

const shareOf = (schedules: readonly FaultSpec[][], kind: RandomFaultKind): number =>
  schedules.filter((schedule) => schedule.some((spec) => spec.kind === kind)).length /
  schedules.length;

const clockKinds: readonly RandomFaultKind[] = ["clock-drift", "clock-offset", "clock-jump"];

/** Any seed, at low to high intensity. */
const draws = fc.record({ seed: fc.nat(), intensity: fc.constantFrom(0.5, 1, 2, 5, 10) });

test("the same seed draws the same schedule, and another seed draws a different one", (t) => {
  t.deepEqual(drawn(7), drawn(7));
  t.not(JSON.stringify(drawn(7)), JSON.stringify(drawn(8)));
});

test("every schedule is valid, sorted, heals in time and targets existing machines", async (t) => {
  const known = { machines: world.machines.map(({ name }) => name), zones: world.zones };
  await fc.assert(
    fc.property(draws, ({ seed, intensity }) => {
      const schedule = drawn(seed, { intensity });
      t.deepEqual(readSchedule(JSON.parse(JSON.stringify(schedule))), schedule);
      validateFaultTargets(schedule, known);
      t.true(healedAt(schedule) <= seconds(55));
      t.true(schedule.every((spec, index) => spec.from >= (schedule[index - 1]?.from ?? 0)));
    }),
  );
});

test("faults have durations within their kind's range, with a gap between two of the same kind [slow]", async (t) => {
  await fc.assert(
    fc.property(draws, ({ seed, intensity }) => {
      const schedule = drawn(seed, { intensity });
      for (const [index, spec] of schedule.entries()) {
        const length = getFaultEnd(spec) - spec.from;
        const { min, max } = faultDurations[spec.kind];
        t.true(length >= min && length <= max, `${spec.kind} lasts ${length}`);
        const { from: _from, ...what } = { until: 0, ...spec, by: 0, share: 0, factor: 0 };
        for (const later of schedule.slice(index + 1)) {
          const { from, ...other } = { until: 0, ...later, by: 0, share: 0, factor: 0 };
          const same =
            JSON.stringify({ ...what, until: 0 }) === JSON.stringify({ ...other, until: 0 });
          if (same) t.true(from - getFaultEnd(spec) > ms(200), `${spec.kind} twice`);
        }
      }
    }),
  );
});

test("no schedule puts the last copy at risk [slow]", async (t) => {
  await fc.assert(
    fc.property(draws, ({ seed, intensity }) => {
      t.is(findLastCopyRisk(drawn(seed, { intensity })), undefined);
    }),
    { numRuns: 500 },
  );
});

test("schedules wipe disks and disrupt other machines at other times, but never lose flushed writes by default", (t) => {
  const schedules = many(400);
  const share = (holds: (schedule: FaultSpec[]) => boolean) =>
    schedules.filter(holds).length / schedules.length;
  t.true(share((schedule) => schedule.some(({ kind }) => kind === "wipe")) > 0.1);
  const lies = (spec: FaultSpec) => destroys(spec) && spec.kind !== "wipe";
  t.is(
    share((schedule) => schedule.some(lies)),
    0,
  );
  t.true(many(200, { destructive: true }).some((schedule) => schedule.some(lies)));
  t.true(
    share((schedule) => schedule.some(destroys) && schedule.some(({ kind }) => kind === "cut")) >
      0.02,
  );
});

test("dense schedules still include wipes, although a wipe excludes nearby faults [slow]", (t) => {
  const share = shareOf(many(200, { intensity: 10 }), "wipe");
  // Half of the 200 schedules enable wipes, with a standard deviation of 7.
  t.true(share > 0.35, `wipes in ${share}`);
});

test("a destructive schedule may put the last copy at risk", (t) => {
  const risky = many(200, { destructive: true, intensity: 2 }).filter(findLastCopyRisk);
  t.true(risky.length > 20, `${risky.length} of 200`);
});

test("no two clocks diverge by more than 50 ms within a lease [slow]", async (t) => {
  await fc.assert(
    fc.property(draws, fc.boolean(), ({ seed, intensity }, onlyClocks) => {
      const options = onlyClocks ? { intensity, kinds: clockKinds } : { intensity };
      const parting = computeMaxClockDivergence(drawn(seed, options));
      t.true(parting <= 50_000, `${parting} µs`);
    }),
    { numRuns: 500 },
  );
});

test("clocks diverge through both drift and steps", (t) => {
  for (const kind of clockKinds) {
    const partings = many(100, { kinds: [kind] }).map((schedule) =>
      computeMaxClockDivergence(schedule),
    );
    t.true(Math.max(...partings) > 15_000, `${kind}: ${Math.max(...partings)} µs`);
  }
});

test("with wildClocks, only a minority of clocks exceeds the bound", (t) => {
  const schedules = many(200, { wildClocks: true, intensity: 2 });
  let beyond = 0;
  for (const schedule of schedules) {
    const tame = storage.map((left) => storage.filter((machine) => machine !== left));
    t.true(tame.some((clocks) => computeMaxClockDivergence(schedule, clocks) <= 50_000));
    if (computeMaxClockDivergence(schedule) > 50_000) beyond += 1;
  }
  t.true(beyond > 50, `${beyond} of 200`);
});

test("each fault kind is absent from many schedules and present in many others", (t) => {
  const schedules = many(200);
  for (const kind of randomFaultKinds) {
    const share = shareOf(schedules, kind);
    t.true(share >= 0.1 && share <= 0.7, `${kind} in ${share}`);
  }
});

test("fault kinds are omitted at random, even from dense schedules [slow]", (t) => {
  const schedules = many(200, { intensity: 10, destructive: true });
  for (const kind of randomFaultKinds) {
    const share = shareOf(schedules, kind);
    // Half of 200, with a standard deviation of 7.
    t.true(share > 0.35 && share < 0.65, `${kind} in ${share}`);
  }
});

test("doubling the intensity roughly doubles the number of faults", (t) => {
  const count = (intensity: number) => many(100, { intensity, destructive: true }).flat().length;
  const ratio = count(2) / count(1);
  t.true(ratio > 1.6 && ratio < 2.4, `${ratio} times as many`);
});

test("an intensity of zero is rejected", (t) => {
  t.throws(() => drawn(1, { intensity: 0 }), {
    instanceOf: RangeError,
    message: "The fault intensity is 0; expected 0.01 to 100.",
  });
  t.true(drawn(1, { intensity: 0.01 }).length > 0);
});

test("only the requested kinds are drawn, and only if they have a target", (t) => {
  const asked = many(50, { kinds: ["crash", "cut"] }).flat();
  for (const kind of ["crash", "cut"]) t.true(asked.some((spec) => spec.kind === kind));
  t.true(asked.every(({ kind }) => kind === "crash" || kind === "cut"));

  const alone = { zones: ["a"], machines: [{ name: "router-a", zone: "a" }] };
  const drawnAlone = new Set(
    many(200, alone).flatMap((schedule) => schedule.map(({ kind }) => kind)),
  );
  for (const kind of ["wipe", "slow-disk", "torn-write", "cut", "one-way-cut", "bridge"] as const) {
    t.false(drawnAlone.has(kind), kind);
  }
  t.true(drawnAlone.has("crash") && drawnAlone.has("zone-outage") && drawnAlone.has("clog"));
});

test("client machines are affected only by an outage of their zone", (t) => {
  for (const spec of many(200).flat()) {
    if ("machine" in spec) t.false(spec.machine.startsWith("clients-"), spec.kind);
  }
});

test("a short run heals after three quarters of its duration, or at the requested tail", (t) => {
  const short = many(100, { duration: seconds(8), intensity: 4 });
  t.true(Math.max(...short.map(healedAt)) <= seconds(6));
  t.true(Math.max(...short.map(healedAt)) > seconds(5));
  const tailed = many(100, { duration: seconds(8), intensity: 4, tail: seconds(1) });
  t.true(Math.max(...tailed.map(healedAt)) > seconds(6));
});

test("disk faults target the machines that keep data, and a sole copy is never wiped", (t) => {
  const machines = ["one", "two"].map((name) => ({ name, zone: "a", keepsData: true }) as const);
  const hurt = (kind: string, kept: typeof machines) =>
    many(200, { zones: ["a"], machines: kept }).some((schedule) =>
      schedule.some((spec) => spec.kind === kind),
    );
  t.true(hurt("wipe", machines));
  t.true(hurt("slow-disk", machines.slice(1)));
  t.false(hurt("wipe", machines.slice(1)));
});

test("a run of any length gets a fault, and all its faults heal before the end", (t) => {
  for (const duration of [ms(100), seconds(1), seconds(5), seconds(10)]) {
    for (const dense of [false, true]) {
      for (const schedule of many(25, { duration, dense })) {
        t.true(schedule.length > 0);
        t.true(healedAt(schedule) <= 0.75 * duration);
        t.deepEqual(readSchedule(schedule), schedule);
      }
    }
  }
});

test("partitions last long enough for a slow failover, and are short for a fast one", (t) => {
  const lengths = (failover: Duration) =>
    many(40, { kinds: ["cut"], timing: { failover } })
      .flat()
      .map((spec) => getFaultEnd(spec) - spec.from);
  t.true(lengths(seconds(12)).filter((length) => length > seconds(12)).length > 20);
  t.true(Math.max(...lengths(ms(100))) <= ms(500));
});

test("no disk is wiped around a planned outage of another replica", (t) => {
  const planned: FaultSpec[] = [
    { kind: "crash", machine: storage[0]!, from: seconds(1), until: seconds(55) },
  ];
  const wiped = many(20, { kinds: ["wipe"], planned })
    .flat()
    .map((spec) => "machine" in spec && spec.machine);
  t.deepEqual([...new Set(wiped)], [storage[0]]);
});

test("dense faults let a single storage machine initialize its disk first", (t) => {
  const machines = world.machines.filter(({ name }) => name === storage[0]);
  const options = { machines, dense: true, duration: seconds(1), timing: { failover: ms(50) } };
  const starts = many(100, options).map(([first]) => first!.from);
  t.is(Math.min(...starts), ms(5));
});
