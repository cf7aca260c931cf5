import test from "ava";
import {
  address,
  createTestRole,
  listener,
  readEventLogs,
  simulate,
  type TestMessage,
} from "./sketch.test-helper.ts";
import { at, ms, seconds } from "./time.ts";

test("a message with no service time does not overtake one that is being processed", (t) => {
  const sender = createTestRole({
    start: (effects) => {
      for (const kind of ["heavy", "light"]) effects.send(address("b"), { kind });
    },
  });
  const serviceTime = ({ kind }: TestMessage) => ms(kind === "heavy" ? 10 : 0);
  const role = listener({ serviceTime });
  const simulation = simulate({ a: sender, b: role });
  simulation.runUntil(at(seconds(1)));
  t.deepEqual(readEventLogs(simulation, role), [["11 heavy", "11 light"]]);
});
