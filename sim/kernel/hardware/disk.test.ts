import test from "ava";
import { createDiskWriter, createPeriodicSender, machine } from "../fault-fixtures.test-helper.ts";
import { constant } from "../random/distribution.ts";
import { fault, readEventLogs, simulate } from "../sketch.test-helper.ts";
import { at, ms } from "../time.ts";

test("a slow-disk fault multiplies latency until the fault ends", (t) => {
  const role = createDiskWriter();
  const slow = fault(
    0,
    15,
    (world) => world.slowDisk(machine, 3),
    (world) => world.slowDisk(machine, 1),
  );
  const flush = constant(ms(2));
  const simulation = simulate(
    { a: createPeriodicSender(), b: role },
    { faults: [slow], machine: { flush } },
  );
  simulation.runUntil(at(ms(25)));
  t.deepEqual(readEventLogs(simulation, role), [
    ["10 ping 1", "16 persisted ping 1", "20 ping 2", "22 persisted ping 2"],
  ]);
});

test("a torn write is reported as torn after the restart", (t) => {
  const role = createDiskWriter();
  const tear = fault(
    11,
    15,
    (world) => {
      world.unsynced(machine, "torn");
      world.crash(machine);
    },
    (world) => world.restart(machine),
  );
  const flush = constant(ms(5));
  const simulation = simulate(
    { a: createPeriodicSender(), b: role },
    { faults: [tear], machine: { flush } },
  );
  simulation.runUntil(at(ms(16)));
  t.deepEqual(readEventLogs(simulation, role), [["torn 1"]]);
});

test("a wiped machine restarts with an empty disk", (t) => {
  const role = createDiskWriter();
  const wiped = fault(
    15,
    20,
    (world) => {
      world.crash(machine);
      world.wipe(machine);
    },
    (world) => world.restart(machine),
  );
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults: [wiped] });
  simulation.runUntil(at(ms(20)));
  t.deepEqual(
    simulation.world.instancesOf(role).map(({ disk }) => disk),
    [[]],
  );
});
