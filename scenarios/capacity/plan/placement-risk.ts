/** Estimates how much a plan's answer owes to the partitions that its popular keys happen to share. */

import { createStreams } from "../../../sim/kernel/random/random.ts";
import type { Resource } from "./resource.ts";
import { sumBy } from "./timeline.ts";

const sampleCount = 1_000;
/** A key that needs less of a partition's limit counts as evenly spread load. */
const minKeyLoad = 0.01;
const maxKeys = 200;

/** Returns the share of placements that overload a partition, unless nearly all or none do. */
export function estimatePlacementRisk(resources: readonly Resource[]): number | undefined {
  // Reads and writes have the same popular keys, while each GSI is placed independently.
  const safeShare = resources
    .map((each) => Math.max(sampleOverloads(each, "read"), sampleOverloads(each, "write")))
    .reduce((product, risk) => product * (1 - risk), 1);
  const percent = Math.round(100 * (1 - safeShare));
  return percent > 0 && percent < 100 ? percent / 100 : undefined;
}

function sampleOverloads(resource: Resource, direction: "read" | "write"): number {
  const { peakRate, partitionLimit } = resource[direction];
  const total = peakRate / partitionLimit;
  if (total <= 1) return 0;
  // Growth splits every partition, so the widest one gives the count without splits for heat.
  const width = resource.partitions.write.reduce(
    (max, { from, to }) => Math.max(max, to - from),
    0,
  );
  const loads = new Float64Array(Math.round(1 / width));
  const keys = resource.keys
    .map((key) => key[direction] * total)
    .filter((load) => load >= minKeyLoad)
    .sort((one, other) => other - one)
    .slice(0, maxKeys);
  const evenLoad = (total - sumBy(keys, (load) => load)) / loads.length;
  if (evenLoad + (keys[0] ?? 0) > 1) return 1;
  const random = createStreams(0)("placements");
  let overloads = 0;
  for (let sample = 0; sample < sampleCount; sample += 1) {
    loads.fill(evenLoad);
    if (keys.some((load) => (loads[random.u32() % loads.length]! += load) > 1 + 1e-9))
      overloads += 1;
  }
  return overloads / sampleCount;
}
