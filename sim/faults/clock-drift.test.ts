import test from "ava";
import { clockDrift } from "./clock-drift.ts";
import { byPhase, faultWindow, noted, runPingCluster } from "./ping.test-helper.ts";

const machine = "storage-a";

/** Returns the clock error at the last tick before, during and after the fault. */
const errors = (run: ReturnType<typeof runPingCluster>) => {
  const { before, during, after } = byPhase(noted(run, machine, "ticked"), ({ at }) => at);
  return [before, during, after].map((ticks) => ticks.at(-1)!.clock - ticks.at(-1)!.at);
};

test("a drifting clock gains time at its rate and keeps the error afterward", (t) => {
  const [before, during, after] = errors(
    runPingCluster([clockDrift({ machine, partsPerMillion: 10_000, ...faultWindow })]),
  );
  t.is(before, 0);
  // 1% of 300 ms, minus the time after the last tick.
  t.true(during! > 2_975 && during! <= 3_000, `${during}`);
  t.is(after, 3_000);
});

test("a slow clock loses time", (t) => {
  const run = runPingCluster([clockDrift({ machine, partsPerMillion: -10_000, ...faultWindow })]);
  t.is(errors(run)[2], -3_000);
});

test("a fast clock shortens timers only while the fault lasts", (t) => {
  const run = runPingCluster([clockDrift({ machine, partsPerMillion: 1_000_000, ...faultWindow })]);
  const { during, after } = byPhase(noted(run, machine, "ticked"), ({ at }) => at);
  t.is(during.length, 300);
  t.is(after[2]!.at - after[1]!.at, 2_000);
});

test("overlapping drifts add up, and each is removed when it ends", (t) => {
  const run = runPingCluster([
    clockDrift({ machine, partsPerMillion: 10_000, ...faultWindow }),
    clockDrift({ machine, partsPerMillion: -10_000, ...faultWindow }),
    clockDrift({ machine: "storage-b", partsPerMillion: 500_000, ...faultWindow }),
  ]);
  t.deepEqual(errors(run), [0, 0, 0]);
});

test("drifts that would stop the clock leave it moving slowly forward", (t) => {
  const nearly = clockDrift({ machine, partsPerMillion: -900_000, ...faultWindow });
  const run = runPingCluster([nearly, nearly]);
  const { during, after } = byPhase(noted(run, machine, "ticked"), ({ at }) => at);
  t.is(during.length, 0);
  // In 300 ms the clock advanced 0.3 µs, which rounds down to 0.
  t.is(after.at(-1)!.clock - after.at(-1)!.at, -300_000);
});
