import test from "ava";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import type { SeriesRow } from "../viewer/chart.ts";
import { findPeak } from "../viewer/series-row.ts";
import { buildAvailabilityChart } from "./availability-chart.ts";

const served = { asked: 10, fresh: 10, stale: 0 };
const refused = { asked: 10, fresh: 0, stale: 0, late: 3 };
const old = { asked: 10, fresh: 6, stale: 4 };
const nobody = { asked: 0, fresh: 0, stale: 0 };
const totals = { sent: 40, unserved: 0, late: 0 };

const system = (
  name: string,
  minority: readonly (typeof served)[],
): Pick<ComparedSystem, "name" | "course"> => ({
  name,
  course: [
    { name: "majority side", windows: [served, served, served, served], totals },
    { name: "minority side", windows: minority, totals },
  ],
});

test("each side has its shares of served, stale, late and unserved requests", (t) => {
  const comparison = {
    systems: [
      system("refuses", [served, refused, refused, served]),
      system("answers", [served, old, old, nobody]),
    ],
    faults: [{ name: "partition", about: "zone a", from: 1_000_000, until: 3_000_000 }],
    deadline: 1_000,
    window: 1_000_000,
    loadEnds: 4_000_000,
  };
  const { rows, bands } = buildAvailabilityChart(comparison as unknown as Comparison);
  const listShares = (row: number) =>
    (rows[row] as SeriesRow).series.map(({ values }) => values.slice(0, 4).join());
  t.is(rows[1]!.label, "refuses, minority side");
  t.deepEqual(listShares(1), ["100,0,0,100", "0,0,0,0", "0,30,30,0", "0,70,70,0"]);
  t.deepEqual(listShares(3), ["100,60,60,", "0,40,40,", "0,0,0,", "0,0,0,"]);
  t.like(bands, [{ from: 1_000_000, until: 3_000_000 }]);
});

const buildRow = (course: ComparedSystem["course"]) =>
  buildAvailabilityChart({
    ...{ systems: [{ name: "a", course }], faults: [], deadline: 1_000 },
    ...{ window: 1_000_000, loadEnds: 1_000_000 },
  } as unknown as Comparison).rows[0] as SeriesRow;

test("the shares of a window add up to exactly 100", (t) => {
  const windows = Array.from({ length: 400 }, (_, at) => {
    const [fresh, stale] = [at % 20, Math.floor(at / 20)];
    return { asked: fresh + stale + 1, fresh, stale };
  });
  t.is(findPeak(buildRow([{ name: "reads", windows, totals }])), 100);
});

test("if late requests were not counted, the legend includes them in the unserved ones", (t) => {
  const { series } = buildRow([{ name: "reads", windows: [old] }]);
  t.deepEqual(
    series.map(({ name }) => name),
    ["served", "stale", "not served within 1\u00a0s"],
  );
});
