import test from "ava";
import { findTurningPoints } from "./turning-points.ts";

test("merges simultaneous marks from three replicas into one event and ignores unlabeled marks", (t) => {
  const marks = [1_000_000, 1_000_400, 1_002_000, 5_000_000].map((at) => ({ name: "cut", at }));
  t.deepEqual(findTurningPoints([...marks, { name: "other", at: 7 }], { cut: "split" }), [
    { at: 1_000_000, text: "split", mark: "cut" },
    { at: 5_000_000, text: "split", mark: "cut" },
  ]);
  t.deepEqual(findTurningPoints(marks), []);
});
