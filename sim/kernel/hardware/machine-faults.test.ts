import test from "ava";
import type { Fault, FaultActions } from "../fault.ts";
import {
  crashed,
  createDiskWriter,
  createPeriodicSender,
  machine,
  paused,
} from "../fault-fixtures.test-helper.ts";
import { constant } from "../random/distribution.ts";
import {
  createFilterFault,
  fault,
  listener,
  readEventLogs,
  simulate,
} from "../sketch.test-helper.ts";
import { at, ms, seconds } from "../time.ts";

test("a crashed machine receives no messages and restarts with only its disk contents", (t) => {
  const role = createDiskWriter();
  const flush = constant(ms(1));
  const faults = [crashed(25, 45)];
  const simulation = simulate(
    { a: createPeriodicSender(), b: role },
    { faults, machine: { flush } },
  );
  simulation.runUntil(at(ms(30)));
  t.deepEqual(
    readEventLogs(simulation, role),
    [],
    "the role does not exist while the machine is down",
  );
  simulation.runUntil(at(ms(51)));
  t.deepEqual(readEventLogs(simulation, role), [
    ["found 1", "found 2", "50 ping 5", "51 persisted ping 5"],
  ]);
  t.is(simulation.world.instancesOf(role)[0]?.starts, 2);
  t.is(simulation.world.traffic().dropped, 2);
});

test("a message sent before a restart is not delivered after it", (t) => {
  const role = listener();
  const network = { withinZone: constant(ms(20)), acrossZones: constant(ms(20)) };
  const faults = [crashed(10, 12)];
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults, network });
  simulation.runUntil(at(ms(40)));
  t.deepEqual(readEventLogs(simulation, role), [["39 ping 2"]]);
});

test("a crash drops timers", (t) => {
  const role = listener({
    start: (effects) => {
      effects.setTimer("alarm", ms(30), ms(30));
      return [];
    },
  });
  const simulation = simulate(
    { a: createPeriodicSender(), b: role },
    { faults: [crashed(12, 14)] },
  );
  simulation.runUntil(at(ms(45)));
  const timers = readEventLogs(simulation, role)[0]?.filter((line) => line.includes("timer"));
  t.deepEqual(timers, ["44 timer alarm"], "only the timer set after the restart fires");
});

test("with overlapping crashes, a machine restarts when the last one ends", (t) => {
  const role = listener();
  const faults = [crashed(5, 25), crashed(15, 45)];
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults });
  simulation.runUntil(at(ms(61)));
  t.deepEqual(readEventLogs(simulation, role), [["50 ping 5", "60 ping 6"]]);
});

test("drift affects timers, including pending ones, but a clock jump does not", (t) => {
  const role = listener({
    start: (effects) => {
      effects.setTimer("alarm", ms(100), ms(100));
      return [];
    },
  });
  const measureTimer = (begin: (world: FaultActions) => void): number => {
    const simulation = simulate({ b: role }, { faults: [fault(50, 1_000, begin)] });
    while (readEventLogs(simulation, role)[0]?.length !== 1) simulation.step();
    return simulation.now / 1_000;
  };
  t.is(
    measureTimer((world) => world.driftClock(machine, -500_000)),
    150,
    "the last 50 ms take twice as long",
  );
  t.is(
    measureTimer((world) => world.driftClock(machine, 1_000_000)),
    75,
  );
  t.is(
    measureTimer((world) => world.jumpClock(machine, ms(-30))),
    100,
  );
});

test("endFaults ends active faults and cancels future ones", (t) => {
  const role = listener();
  const dropping = createFilterFault(0, 5_000, (_from, _to, verdict) => {
    verdict.drop = true;
  });
  const faults = [crashed(5, 5_000), paused(8, 5_000), dropping, crashed(100, 200)];
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults });
  simulation.runUntil(at(ms(31)));
  simulation.endFaults();
  simulation.runUntil(at(seconds(6)));
  const lines = readEventLogs(simulation, role)[0]!;
  t.is(lines[0], "40 ping 4");
  t.is(lines.length, 597, "every later message arrives");
});

test("a crash before the first start delays it", (t) => {
  const role = listener({ start: (effects) => (effects.setTimer("t", ms(1), ms(1)), []) });
  const simulation = simulate({ b: role }, { faults: [crashed(0, 30)] });
  simulation.runUntil(at(ms(40)));
  t.deepEqual(readEventLogs(simulation, role), [["31 timer t"]]);
  t.is(simulation.world.instancesOf(role)[0]?.starts, 1);
});

/** Runs a role that takes 20 ms to shut down, and returns its signals and machine changes. */
function traceShutdown(faults: readonly Fault[]): readonly string[] {
  const lines: string[] = [];
  const role = {
    ...listener({
      handle: (_, event) => {
        if (event.kind === "timer") lines.push(`${event.at / 1_000} ${event.timer}`);
      },
    }),
    shutdownTime: () => ms(20),
  };
  const observers = [
    {
      onMachine: (_: string, change: string, now: number) => lines.push(`${now / 1_000} ${change}`),
    },
  ];
  simulate({ b: role }, { faults, observers }).runUntil(at(ms(200)));
  return lines;
}

const restarted = (from: number, until: number): Fault =>
  fault(
    from,
    until,
    (world) => world.shutDown("on-b"),
    (world) => world.startUp("on-b"),
  );

test("a role gets a signal and its shutdown time before its machine stops", (t) => {
  t.deepEqual(traceShutdown([restarted(10, 50)]), ["10 shutdown", "30 crash", "50 restart"]);
});

test("a machine starts as soon as it has stopped if the restart is already over", (t) => {
  t.deepEqual(traceShutdown([restarted(10, 10)]), ["10 shutdown", "30 crash", "30 restart"]);
});

test("overlapping restarts send one signal and last until the later one ends", (t) => {
  const lines = traceShutdown([restarted(10, 25), restarted(15, 60)]);
  t.deepEqual(lines, ["10 shutdown", "30 crash", "60 restart"]);
});

test("a crash cuts a shutdown short", (t) => {
  const lines = traceShutdown([restarted(10, 50), crashed(15, 20)]);
  t.deepEqual(lines, ["10 shutdown", "15 crash", "50 restart"]);
});
