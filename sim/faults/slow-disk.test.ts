import test from "ava";
import { at, us } from "../kernel/time.ts";
import { faultWindow, noted, type PingRun, runPingCluster } from "./ping.test-helper.ts";
import { slowDisk } from "./slow-disk.ts";

/** Returns the flush time, in ms, of the record that was written at this time. */
const flushTime = (run: PingRun, machine: string, writtenAt: number): number => {
  const count = noted(run, machine, "ticked").findIndex((tick) => tick.at === writtenAt) + 1;
  const flushed = noted(run, machine, "flushed").find((note) => note.count === count);
  return (flushed!.at - writtenAt) / 1_000;
};

test("a slow disk takes longer by its factor until the fault ends", (t) => {
  const run = runPingCluster([slowDisk({ machine: "storage-a", ...faultWindow })]);
  t.is(flushTime(run, "storage-a", 300_000), 5);
  t.is(flushTime(run, "storage-a", 302_000), 50);
  t.is(flushTime(run, "storage-a", 600_000), 50);
  t.is(flushTime(run, "storage-a", 700_000), 5);
  t.is(flushTime(run, "storage-b", 400_000), 5);
});

test("overlapping slowdowns multiply, and each is removed when it ends", (t) => {
  const run = runPingCluster([
    slowDisk({ machine: "storage-a", factor: 4, ...faultWindow }),
    slowDisk({ machine: "storage-a", factor: 2, from: us(400_500), until: us(700_500) }),
  ]);
  const times = [390_000, 500_000, 690_000, 800_000];
  t.deepEqual(
    times.map((time) => flushTime(run, "storage-a", time)),
    [20, 40, 10, 5],
  );
});

test("a disk returns to normal speed when the run ends its faults early", (t) => {
  const run = runPingCluster(
    [
      slowDisk({ machine: "storage-a", factor: 4, from: us(100_500), until: us(900_500) }),
      slowDisk({ machine: "storage-a", factor: 2, from: us(200_500), until: us(800_500) }),
    ],
    { until: us(300_500) },
  );
  run.simulation.endFaults();
  run.simulation.runUntil(at(us(1_000_000)));
  t.is(flushTime(run, "storage-a", 400_000), 5);
  t.is(flushTime(run, "storage-a", 900_000), 5);
});

test("two runs with the same schedule do not interfere", (t) => {
  const schedule = [
    slowDisk({ machine: "storage-a", factor: 4, from: us(100_500), until: us(900_500) }),
  ];
  runPingCluster(schedule, { until: us(300_500) });
  t.is(flushTime(runPingCluster(schedule), "storage-a", 400_000), 20);
});
