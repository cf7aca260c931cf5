import test from "ava";
import { createCrashLine, type SeedLine } from "../../formats/seed-line.ts";
import { keepNewFeatures, trackFinishedRuns } from "./finished-runs.ts";
import { createStopFinder } from "./scheduler.ts";

const units = Array.from({ length: 6 }, (_, index) => ({ scenario: "s", seed: index + 1 }));
const reached = ["a", "ab", "b", "abc", "", "c"];
const lines = units.map(
  (unit, index): SeedLine => ({
    ...createCrashLine(unit, new Error("none")),
    verdict: "holds",
    reached: [...reached[index]!],
  }),
);
const { crash: _, ...well } = lines[0]!;
const sound = lines.map((line) => ({ ...well, seed: line.seed, reached: line.reached! }));

test("each run keeps the features that it reached first, regardless of arrival order", (t) => {
  const expected = [["a"], ["b"], [], ["c"], [], []];
  for (const order of [
    [0, 1, 2, 3, 4, 5],
    [5, 4, 3, 2, 1, 0],
    [3, 0, 5, 2, 4, 1],
  ]) {
    const known = trackFinishedRuns(units, []);
    for (const place of order) known.record(sound[place]!);
    t.deepEqual(
      units.map((_unit, place) => known.at(place)?.reached),
      expected,
    );
  }
  t.deepEqual(
    keepNewFeatures(sound).map((line) => line.reached),
    expected,
  );
});

test("a sweep ends after enough consecutive runs without new coverage, once no earlier run is missing", (t) => {
  const known = trackFinishedRuns(units, []);
  const ending = createStopFinder(known, { onFailure: false, plateau: 2 });
  for (const place of [5, 4, 3, 1]) known.record(sound[place]!);
  t.is(ending(), undefined);
  known.record(sound[0]!);
  t.is(ending(), undefined);
  known.record(sound[2]!);
  t.is(ending(), 5);
  t.is(ending(), 5);
  t.is(createStopFinder(known, { onFailure: false, plateau: 1 })(), 2);
  t.is(createStopFinder(known, { onFailure: false, plateau: 3 })(), undefined);
});

test("a sweep can end after the first failing run", (t) => {
  const known = trackFinishedRuns(units, sound);
  t.is(createStopFinder(known, { onFailure: true, plateau: undefined })(), undefined);
  known.record({ ...sound[4]!, verdict: "broken" });
  known.record({ ...sound[3]!, verdict: "broken" });
  t.is(createStopFinder(known, { onFailure: true, plateau: undefined })(), 3);
});
