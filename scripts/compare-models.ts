/**
 * Compares `quorate plan` with the event simulation on drawn tables and workloads:
 * `npm run test:plan -- [FIRST_SEED] [CASES]`. It exits with 1 if they
 * disagree on a case for which the plan printed no caveat.
 */

import {
  compareModels,
  formatDifference,
  isBeyondNoise,
} from "../scenarios/capacity/plan/compare-models.test-helper.ts";
import { drawCase } from "../scenarios/capacity/plan/drawn-case.test-helper.ts";

const [first = 1, count = 200] = process.argv.slice(2).map(Number);
const counts = {
  throttled: 0,
  withinTolerance: 0,
  withinNoise: 0,
  excused: 0,
  unexplained: 0,
  withCaveat: 0,
};
const byMetric = new Map<string, number[]>();

for (let seed = first; seed < first + count; seed += 1) {
  const drawn = drawCase(seed);
  const { differences, caveats } = compareModels(drawn);
  for (const { metric, events, plan, difference } of differences) {
    if (events + plan > 0) byMetric.set(metric, [...(byMetric.get(metric) ?? []), difference]);
    if (metric === "throttled share" && events > 0) counts.throttled += 1;
  }
  if (caveats.length > 0) counts.withCaveat += 1;
  const disagreements = differences.filter(isBeyondNoise);
  if (disagreements.length === 0) {
    const isClose = differences.every(({ difference, tolerance }) => difference <= tolerance);
    counts[isClose ? "withinTolerance" : "withinNoise"] += 1;
    continue;
  }
  counts[caveats.length > 0 ? "excused" : "unexplained"] += 1;
  console.log(
    [JSON.stringify(drawn), ...disagreements.map(formatDifference), ...caveats].join("\n  "),
  );
}

console.log(counts);
for (const [metric, differences] of byMetric) {
  differences.sort((left, right) => left - right);
  const at = (share: number) =>
    (100 * differences[Math.floor(share * differences.length)]!).toFixed(1);
  console.log(
    `${metric}: median difference ${at(0.5)}%, p90 ${at(0.9)}%, ${differences.length} cases`,
  );
}
if (counts.unexplained > 0) process.exitCode = 1;
