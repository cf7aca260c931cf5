import { UsageError } from "../process/usage-error.ts";

/** Parses `--scale`, the factor by which the request rate of a workload file is multiplied. */
export function parseScale({
  scale,
  workload,
}: {
  readonly scale?: string;
  readonly workload?: string;
}): number {
  if (scale === undefined) return 1;
  if (workload === undefined) {
    throw new UsageError("--scale requires --workload");
  }
  const factor = /^\d+(\.\d+)?$/.test(scale) ? Number(scale) : 0;
  if (factor > 0 && Number.isFinite(factor)) return factor;
  throw new UsageError(`invalid --scale "${scale}": expected a number above 0, such as 2 or 0.5`);
}
