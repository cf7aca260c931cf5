/** Released DynamoDB functions that the simulator no longer uses. */

import { assertNever } from "../../sim/kernel/assert.ts";
import type { Distribution } from "../../sim/kernel/random/distribution.ts";
import { computeDistributionQuantile } from "../../sim/kernel/random/distribution-statistics.ts";
import { us } from "../../sim/kernel/time.ts";
import { queryUnits, readUnits, writeUnits } from "../../sim/parts/items/capacity-units.ts";
import type { Consistency } from "../../sim/parts/requests/operation.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import type { NodeAdmission } from "../../sim/systems/dynamodb/admission/node-admission.ts";
import type {
  NewValue,
  Path,
  UpdateAction,
} from "../../sim/systems/dynamodb/documents/expression.ts";

/** A batch costs the sum of its individual items. */
export const batchReadUnits = (sizes: readonly number[], consistency: Consistency): number =>
  sizes.reduce((units, bytes) => units + readUnits(bytes, consistency), 0);

export const batchWriteUnits = (writes: readonly { before: number; after: number }[]): number =>
  writes.reduce((units, { before, after }) => units + writeUnits(before, after), 0);

/** Returns the RCU for a Query on an LSI that fetches non-projected attributes from the table. */
export const fetchingQueryUnits = (
  entries: readonly number[],
  fetched: readonly number[],
  consistency: Consistency,
): number => queryUnits(entries, consistency) + batchReadUnits(fetched, consistency);

export function closePartition(state: NodeAdmission, partition: string): void {
  state.partitions.delete(partition);
  state.monitors.delete(partition);
}

/** Returns all document paths that an update writes or reads. */
export const listUpdatePaths = (actions: readonly UpdateAction[]): readonly Path[] =>
  actions.flatMap((action) => [
    action.path,
    ...(action.kind === "set" ? listValuePaths(action.value) : []),
  ]);

function listValuePaths(value: NewValue): readonly Path[] {
  switch (value.kind) {
    case "value":
      return [];
    case "path":
      return [value.path];
    case "if_not_exists":
      return [value.path, ...listValuePaths(value.otherwise)];
    default:
      return [...listValuePaths(value.left), ...listValuePaths(value.right)];
  }
}

/** Returns a human-readable description, such as "lognormal, median 400us, p99 800us". */
export function describeDistribution(distribution: Distribution): string {
  switch (distribution.kind) {
    case "constant":
      return `always ${formatDuration(distribution.value)}`;
    case "uniform": {
      const { min, max } = distribution;
      return `uniform, ${formatDuration(min)} to ${formatDuration(max)}`;
    }
    case "exponential":
      return `exponential, mean ${formatDuration(distribution.mean)}`;
    case "lognormal": {
      const { median, p99 } = distribution;
      return `lognormal, median ${formatDuration(median)}, p99 ${formatDuration(p99)}`;
    }
    case "pareto":
      return `Pareto, min ${formatDuration(distribution.scale)}, shape ${distribution.shape}`;
    case "shifted":
      return `${formatDuration(distribution.by)} plus (${describeDistribution(distribution.of)})`;
    case "mixture":
      return describeParts(distribution.parts);
    case "empirical": {
      const [min, median, max] = [0, 0.5, 1].map((p) =>
        formatDuration(us(computeDistributionQuantile(distribution, p))),
      );
      return `measured, ${min} to ${max}, median ${median}`;
    }
    default:
      return assertNever(distribution);
  }
}

function describeParts(parts: Extract<Distribution, { kind: "mixture" }>["parts"]): string {
  const total = parts.reduce((sum, { weight }) => sum + weight, 0);
  const percent = (weight: number) => Math.round((weight / total) * 10_000) / 100;
  return parts
    .map(({ weight, of: part }) => `${percent(weight)} % (${describeDistribution(part)})`)
    .join(", ");
}
