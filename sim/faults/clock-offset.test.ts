import test from "ava";
import { ms, us } from "../kernel/time.ts";
import { clockOffset } from "./clock-offset.ts";
import { byPhase, faultWindow, noted, runPingCluster } from "./ping.test-helper.ts";

const errors = (run: ReturnType<typeof runPingCluster>, machine: string) => {
  const { before, during, after } = byPhase(noted(run, machine, "ticked"), ({ at }) => at);
  const off = (ticks: typeof before) => [...new Set(ticks.map(({ at, clock }) => clock - at))];
  return [off(before), off(during), off(after)];
};

test("a clock is ahead during the fault and correct before and after", (t) => {
  const run = runPingCluster([clockOffset({ machine: "storage-a", by: ms(20), ...faultWindow })]);
  t.deepEqual(errors(run, "storage-a"), [[0], [20_000], [0]]);
  t.deepEqual(errors(run, "storage-b"), [[0], [0], [0]]);
});

test("a negative offset puts a clock behind", (t) => {
  const run = runPingCluster([clockOffset({ machine: "storage-a", by: ms(-20), ...faultWindow })]);
  t.deepEqual(errors(run, "storage-a"), [[0], [-20_000], [0]]);
});

test("overlapping offsets add up", (t) => {
  const longer = { from: us(301_500), until: us(2_000_000) };
  const run = runPingCluster([
    clockOffset({ machine: "storage-a", by: ms(20), ...faultWindow }),
    clockOffset({ machine: "storage-a", by: ms(3), ...longer }),
  ]);
  t.deepEqual(errors(run, "storage-a"), [[0], [23_000], [3_000]]);
});

test("an offset of less than a microsecond is rejected", (t) => {
  t.throws(() => clockOffset({ machine: "storage-a", by: 0.5 as never, ...faultWindow }), {
    instanceOf: RangeError,
    message: 'clock-offset: "by" is 0.5; expected a whole number of microseconds.',
  });
});
