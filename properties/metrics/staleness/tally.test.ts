import test from "ava";
import { createStalenessTally, findIntervalEnd } from "./tally.ts";

test("intervals grow in eight equal ratios per decade, from 100 µs to 10 s", (t) => {
  let edge = 0;
  for (let step = 0; step <= 40; step += 1) {
    edge = findIntervalEnd(edge);
    t.is(edge, Number((100 * 10 ** (step / 8)).toPrecision(3)));
  }
});

test("a curve counts writes by interval, and reads by up to 20 missed versions", (t) => {
  const tally = createStalenessTally("index");
  t.is(tally.curve(), undefined);
  t.deepEqual(
    [99, 100, 132, 60e6].map((age) => tally.noteWrite(age, age > 100)),
    [100, 133, 133, Infinity],
  );
  for (const behind of [1, 20, 35]) tally.noteRead(behind);
  t.deepEqual(tally.curve(), {
    reads: "index",
    items: 3,
    visibility: [
      [0, 1, 0],
      [100, 2, 1],
      [7.5e6, 1, 1],
    ],
    behind: [0, 1, ...Array(18).fill(0), 2],
  });
});
