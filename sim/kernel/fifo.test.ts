import test from "ava";
import * as fc from "fast-check";
import { Fifo } from "./fifo.ts";

test("any sequence of pushes and shifts matches an array", async (t) => {
  const script = fc.array(fc.oneof(fc.nat(), fc.constant("shift" as const)), { maxLength: 200 });
  const agrees = fc.property(script, (commands) => {
    const [fifo, list] = [new Fifo<number>(), [] as number[]];
    for (const command of commands) {
      if (command !== "shift") {
        fifo.push(command);
        list.push(command);
      } else if (list.length > 0 && fifo.shift() !== list.shift()) return false;
      if (fifo.size !== list.length) return false;
    }
    const all = fifo.toArray();
    return all.length === list.length && all.every((item, at) => item === list[at]);
  });
  await t.notThrowsAsync(fc.assert(agrees, { seed: 1, numRuns: 300 }));
});

test("a cleared queue is empty and still usable", (t) => {
  const fifo = new Fifo<string>();
  for (const item of ["a", "b", "c"]) fifo.push(item);
  fifo.clear();
  fifo.push("d");
  t.deepEqual(fifo.toArray(), ["d"]);
});
