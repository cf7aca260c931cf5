import test from "ava";
import type { ComparedSystem, Comparison } from "../../properties/comparison-result.ts";
import { matchesGolden } from "../golden-picture.test-helper.ts";
import { drawAvailabilityChart } from "./availability-chart.ts";

const served = { asked: 10, fresh: 10, stale: 0 };
const refused = { asked: 10, fresh: 0, stale: 0 };
const old = { asked: 10, fresh: 6, stale: 4 };
const nobody = { asked: 0, fresh: 0, stale: 0 };

const system = (
  name: string,
  minority: readonly (typeof served)[],
): Pick<ComparedSystem, "name" | "course"> => ({
  name,
  course: [
    { name: "majority side", windows: [served, served, served, served] },
    { name: "minority side", windows: minority },
  ],
});

test("availability and stale reads during a network partition match the golden file", (t) => {
  const comparison = {
    systems: [
      system("refuses", [served, refused, refused, served]),
      system("answers", [served, old, old, nobody]),
    ],
    faults: [{ name: "partition", about: "zone a", from: 1_000_000, until: 3_000_000 }],
    window: 1_000_000,
    loadEnds: 4_000_000,
  };
  matchesGolden(t, "course-cut", drawAvailabilityChart(comparison as unknown as Comparison));
});
