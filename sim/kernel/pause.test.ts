import test from "ava";
import { crashed, createPeriodicSender, paused } from "./fault-fixtures.test-helper.ts";
import { listener, readEventLogs, simulate } from "./sketch.test-helper.ts";
import { at, ms } from "./time.ts";

test("a paused machine receives all deferred events in order when it resumes", (t) => {
  const role = listener({
    start: (effects) => {
      effects.setTimer("alarm", ms(25), ms(25));
      return [];
    },
  });
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults: [paused(15, 35)] });
  simulation.runUntil(at(ms(34)));
  t.deepEqual(readEventLogs(simulation, role), [["10 ping 1"]], "still up, and deaf");
  t.is(simulation.world.traffic().inFlight, 2);
  simulation.runUntil(at(ms(40)));
  const expected = ["10 ping 1", "35 ping 2", "35 timer alarm", "35 ping 3", "40 ping 4"];
  t.deepEqual(readEventLogs(simulation, role), [expected]);
});

test("with overlapping pauses, a machine resumes when the last one ends", (t) => {
  const role = listener();
  const faults = [paused(5, 15), paused(12, 32)];
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults });
  simulation.runUntil(at(ms(33)));
  t.deepEqual(readEventLogs(simulation, role), [["32 ping 1", "32 ping 2", "32 ping 3"]]);
});

test("a deferred message can still cancel a deferred timer", (t) => {
  const role = listener({
    start: (effects) => {
      effects.setTimer("alarm", ms(25), ms(25));
      return [];
    },
    handle: (_, event, effects) => {
      if (event.kind === "message") effects.cancelTimer("alarm");
    },
  });
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults: [paused(5, 35)] });
  simulation.runUntil(at(ms(39)));
  t.deepEqual(readEventLogs(simulation, role), [["35 ping 1", "35 ping 2", "35 ping 3"]]);
});

test("a paused machine that crashes loses its deferred events", (t) => {
  const role = listener({
    start: (effects) => {
      effects.setTimer("alarm", ms(9), ms(9));
      return [];
    },
  });
  const faults = [paused(5, 62), crashed(25, 35)];
  const simulation = simulate({ a: createPeriodicSender(), b: role }, { faults });
  simulation.runUntil(at(ms(59)));
  t.deepEqual(readEventLogs(simulation, role), [], "restarted, but not before the pause is over");
  simulation.runUntil(at(ms(71)));
  t.deepEqual(readEventLogs(simulation, role), [["70 ping 7", "71 timer alarm"]]);
  const { sent, delivered, dropped, inFlight } = simulation.world.traffic();
  t.is(sent, delivered + dropped + inFlight);
});

test("a pause stops the processor, and the remaining service time runs after the resume", (t) => {
  const role = listener({ serviceTime: () => ms(6) });
  const simulation = simulate(
    { a: createPeriodicSender(), b: role },
    { faults: [paused(12, 112)] },
  );
  simulation.runUntil(at(ms(122)));
  // 2 of 6 ms had elapsed when the pause began. The message that arrived during the pause queues
  // behind that work.
  t.deepEqual(readEventLogs(simulation, role), [["116 ping 1", "122 ping 2"]]);
});
