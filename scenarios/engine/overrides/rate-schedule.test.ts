import test from "ava";
import { countArrivals, rateAt } from "../../../sim/client/workload/arrivals.ts";
import { type LocalTime, minutes, seconds } from "../../../sim/kernel/time.ts";
import { planCapacity } from "../../capacity/plan/plan.ts";
import { readRate } from "../../inputs/workload/option-values.ts";
import { runFile } from "../../scenario-file/run-file.test-helper.ts";
import { buildArrivals } from "./rate-schedule.ts";

const hourlyJob = "100/s:55min,700/s:5min";

test("repeated phases start again, and the last cycle ends with the workload", (t) => {
  const arrivals = buildArrivals(readRate(`${hourlyJob},repeat`)!, minutes(150));
  const at = (minute: number) => rateAt(arrivals, minutes(minute) as number as LocalTime);
  t.deepEqual(
    [0, 55, 60, 119, 120].map((minute) => at(minute).perSecond),
    [100, 700, 100, 700, 100],
  );
  t.deepEqual([at(60).until, at(149).until], [minutes(115), Number.POSITIVE_INFINITY]);
  t.is(countArrivals(arrivals, 0, minutes(150)), 60 * (140 * 100 + 10 * 700));
});

test("without repeat, a last rate with a duration ends", (t) => {
  const arrivals = buildArrivals(readRate(hourlyJob)!, minutes(150));
  t.is(countArrivals(arrivals, 0, minutes(150)), 60 * (55 * 100 + 5 * 700));
});

test("a month of ramps in every minute keeps its volume in a bounded number of steps", (t) => {
  const month = minutes(31 * 1_440);
  const arrivals = buildArrivals(readRate("0..100/s:30s,100..0/s:30s,repeat")!, month);
  t.true(arrivals.rates!.length <= 200_000);
  t.is(countArrivals(arrivals, 0, month), (50 * month) / seconds(1));
});

test("a plan of a repeating schedule equals one with every phase written out", (t) => {
  const plan = (rate: string) => {
    const { requests, throttledRequests, monthlyCost } = planCapacity({
      load: { rate, wcu: "100..1000", writes: "1", keys: "1M" },
    });
    return { requests, throttledRequests, monthlyCost };
  };
  // A plan lasts one day by default.
  const repeated = plan(`${hourlyJob},repeat`);
  t.deepEqual(repeated, plan(Array(24).fill(hourlyJob).join(",")));
  t.is(Math.round(repeated.requests), 24 * 3_600 * 150);
  t.true(repeated.throttledRequests > 0);
});

test("a scenario file repeats its phases for its duration", async (t) => {
  const { result } = await runFile(
    "systems: [dynamodb]\nduration: 6s\nworkload: {rate: [0/s:1s, 50/s:1s, repeat], writes: 1}",
  );
  const writes = result.cases[0]!.measures.acknowledged!.value;
  t.true(writes > 110 && writes < 190, `${writes} writes in three busy seconds`);
});

test("an invalid repeating schedule is rejected with the cause", (t) => {
  for (const [load, message] of [
    [{ rate: "repeat" }, /invalid --rate "repeat".*end with ,repeat/],
    [{ rate: "1/s:1s,repeat,5/s:1s" }, /invalid --rate/],
    [{ rate: "1/s,5/s:1min,repeat" }, /a phase has no duration/],
    [{ rate: "1/s:6d,5/s:1d,repeat", length: "1d" }, /every 168h, but the workload lasts only 24h/],
    [{ rate: "1/s:1s,5/s:1s,repeat", length: "7d" }, /604,800 phases: expected at most 100,000/],
  ] as const) {
    t.throws(() => planCapacity({ load }), { message });
  }
});
