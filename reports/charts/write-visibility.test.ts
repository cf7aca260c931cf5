import test from "ava";
import { matchesGolden } from "../golden-picture.test-helper.ts";
import { computeVisibilityPoints } from "../visibility.ts";
import { drawWriteVisibility } from "./write-visibility.ts";

const lineOf = (
  reads: "strong" | "eventual" | "index" | "region",
  ...visibility: readonly (readonly [number, number, number])[]
) => ({ reads, points: computeVisibilityPoints({ reads, items: 1, visibility, behind: [1] }) });

const lines = [
  lineOf("strong", [0, 90, 90], [1_000, 90, 90], [1_000_000, 90, 90]),
  lineOf("eventual", [0, 50, 20], [316, 50, 40], [1_000, 90, 90], [1_000_000, 90, 90]),
  lineOf("index", [0, 90, 0], [5_620, 90, 20], [31_600, 90, 70], [133_000, 90, 90]),
  lineOf("region", [75_000, 40, 2], [562_000, 40, 36], [1_780_000, 40, 40]),
];

test("each type of read has a line, ordered by how soon it returns a write", (t) => {
  matchesGolden(t, "write-visibility", drawWriteVisibility({ id: "visibility", curves: lines }));
});

test("no data produces a valid empty chart", (t) => {
  t.false(/NaN|Infinity/.test(drawWriteVisibility({ id: "visibility", curves: [] }).markup));
});
