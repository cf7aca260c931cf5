import test from "ava";
import { endingOf } from "./ending.ts";
import { knownRuns, onlyNew } from "./known-runs.ts";
import { crashLine, type SeedLine } from "./seed-line.ts";

const units = Array.from({ length: 6 }, (_, index) => ({ scenario: "s", seed: index + 1 }));
const reached = ["a", "ab", "b", "abc", "", "c"];
const lines = units.map(
  (unit, index): SeedLine => ({
    ...crashLine(unit, new Error("none")),
    verdict: "holds",
    reached: [...reached[index]!],
  }),
);
const { crash: _, ...well } = lines[0]!;
const sound = lines.map((line) => ({ ...well, seed: line.seed, reached: line.reached! }));

test("each run has what it was the first to reach, in whatever order runs come", (t) => {
  const expected = [["a"], ["b"], [], ["c"], [], []];
  for (const order of [
    [0, 1, 2, 3, 4, 5],
    [5, 4, 3, 2, 1, 0],
    [3, 0, 5, 2, 4, 1],
  ]) {
    const known = knownRuns(units, []);
    for (const place of order) known.take(sound[place]!);
    t.deepEqual(
      units.map((_unit, place) => known.at(place)?.reached),
      expected,
    );
  }
  t.deepEqual(
    onlyNew(sound).map((line) => line.reached),
    expected,
  );
});

test("a sweep ends when so many runs in a row have reached nothing new, and no run is missing", (t) => {
  const known = knownRuns(units, []);
  const ending = endingOf(known, { onFailure: false, plateau: 2 });
  for (const place of [5, 4, 3, 1]) known.take(sound[place]!);
  t.is(ending(), undefined);
  known.take(sound[0]!);
  t.is(ending(), undefined);
  known.take(sound[2]!);
  t.is(ending(), 5);
  t.is(ending(), 5);
  t.is(endingOf(known, { onFailure: false, plateau: 1 })(), 2);
  t.is(endingOf(known, { onFailure: false, plateau: 3 })(), undefined);
});

test("or behind the first that fails", (t) => {
  const known = knownRuns(units, sound);
  t.is(endingOf(known, { onFailure: true, plateau: undefined })(), undefined);
  known.take({ ...sound[4]!, verdict: "broken" });
  known.take({ ...sound[3]!, verdict: "broken" });
  t.is(endingOf(known, { onFailure: true, plateau: undefined })(), 3);
});
