import test from "ava";
import { createDecadeScale, drawTimeAxis, findEnclosingDecades } from "./axis.ts";

test("ticks have as many digits as their spacing needs, and the unit appears at the end", (t) => {
  const labels = (from: number, until: number): string[] =>
    [...drawTimeAxis({ from, until }, 0, 100).markup.matchAll(/middle">([\d.]+)</g)].map(
      ([, label = ""]) => label,
    );
  t.deepEqual(labels(0, 20_000_000), ["0", "2", "4", "6", "8", "10", "12", "14", "16", "18", "20"]);
  t.is(labels(10_400_000, 13_500_000)[0], "10.4");
  t.is(labels(12_435_000, 12_500_000)[1], "12.440");
  t.regex(drawTimeAxis({ from: 0, until: 1 }, 0, 100).markup, />s<\/text>/);
});

test("the decades enclose every value", (t) => {
  t.deepEqual(findEnclosingDecades([900, 63_000]), [100, 100_000]);
  t.deepEqual(findEnclosingDecades([1_000, 10_000]), [1_000, 10_000]);
  t.deepEqual(findEnclosingDecades([5]), [1, 10]);
  t.deepEqual(findEnclosingDecades([]), [1_000, 10_000]);
});

test("each decade has the same height, and its tick is labeled with a duration", (t) => {
  const { y, axis } = createDecadeScale(100, 100_000, 0, 300);
  t.deepEqual(
    [100, 1_000, 10_000, 100_000].map((value) => Math.round(y(value))),
    [300, 200, 100, 0],
  );
  t.regex(axis.markup, />10\u00a0ms</);
});
