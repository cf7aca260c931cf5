import { fc, testProp } from "@fast-check/ava";
import { EarliestFirst } from "./earliest-first.ts";

testProp(
  "what comes out is in order of time, and of equal times in the order put in",
  [fc.array(fc.integer({ min: 0, max: 9 }), { maxLength: 60 })],
  (t, times) => {
    const queue = new EarliestFirst<readonly [number, number]>();
    times.forEach((time, place) => {
      queue.put(time, [time, place]);
    });
    const out: (readonly [number, number])[] = [];
    while (queue.time !== undefined) out.push(queue.take());
    const pairs = times.map((time, place) => [time, place] as const);
    t.deepEqual(
      out,
      pairs.sort(([one], [other]) => one - other),
    );
  },
  { seed: 7 },
);
