/** Reads `workload` and `duration` with the parsers of the workload flags. */

import {
  countArrivals,
  type OpenArrivals,
  poisson,
} from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { type DrawnWorkload, openLoop } from "../../../sim/client/workload/workload.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/duration-text.ts";
import { region } from "../../../sim/parts/region.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import { hasOwnLength } from "../../engine/overrides/rate-schedule.ts";
import { applyWorkloadOverrides } from "../../engine/overrides/workload-overrides.ts";
import { scenario } from "../../engine/scenario.ts";
import { isObject } from "../parsing.ts";
import { createTableWorkload } from "../tables/table-workload.ts";
import { parseWorkloadFlags, type WorkloadFlagValues } from "../workload/workload-flag-parser.ts";
import type { Entry } from "./entry.ts";
import { limits } from "./limits.ts";
import { applyOptions, type OptionEntries, readOptions } from "./options.ts";
import { workloadSchema } from "./schema.ts";

export interface FileWorkload {
  readonly workload: DrawnWorkload;
  readonly duration: Duration;
  /** The expected number of requests. */
  readonly requests: number;
  readonly fields: OptionEntries;
  /** The workload as flags. */
  readonly options: WorkloadFlagValues;
}

/** The defaults of a file without a table. */
const plainWorkload = openLoop({
  arrivals: poisson({ perSecond: 50 }),
  writes: 0.5,
  keys: uniformKeys({ keys: 100 }),
});

/** Returns the flags that give `plan` this workload. A plan has the defaults of `my-table`. */
export function toPlanFlags(
  { options, duration }: FileWorkload,
  table: DeployedTable,
): WorkloadFlagValues {
  const { clients, ...others } = options;
  const plainFlags = {
    rate: "50/s",
    keys: "100",
    items: "0",
    itemBytes: "900B",
    ...(!options.requests && { writes: "0.5" }),
    ...(!options.index && { reads: "strong" }),
  };
  return {
    ...(table.isImplicit && plainFlags),
    ...others,
    // A plan has a fixed number of clients in each Region.
    ...(clients && !table.everywhere && { clients }),
    length: `${duration}us`,
  };
}

function createBaseWorkload(table: DeployedTable): DrawnWorkload {
  const workload = createTableWorkload(table);
  if (!table.isImplicit) return workload;
  const { attributes, indexes } = workload;
  return { ...plainWorkload, ...(attributes && { attributes }), ...(indexes && { indexes }) };
}

export function readWorkload(
  file: Entry,
  { workload: entry, duration: outerDuration }: { workload?: Entry; duration?: Entry },
  defaultDuration: Duration,
  table: DeployedTable,
): FileWorkload {
  const fields = entry?.fields(workloadSchema) ?? {};
  if (outerDuration !== undefined)
    fields.length?.fail("length and duration mean the same: expected only one of them", "key");
  const options = readOptions(fields);
  // A number is a count of distinct values, even for the TTL attribute.
  for (const each of isObject(fields.attributes?.value) ? fields.attributes.entries("") : [])
    if (each.key === table.expiry && each.isNumberFromCode) each.duration();
  const overrides = parseWorkloadFlags(options).load;
  const base = createBaseWorkload(table);
  const isTimed = hasOwnLength(overrides.rate);
  const length =
    outerDuration?.duration() ?? overrides.length ?? (isTimed ? undefined : defaultDuration);
  if (length === 0) outerDuration?.expected("a duration above 0s");
  const durationEntry = outerDuration ?? fields.length;
  const topology = { zones: [], ...region };
  const blank = { name: "", topology, workload: base, duration: defaultDuration, cases: [] };
  const { workload, duration } = applyOptions(fields, entry ?? file, () =>
    applyWorkloadOverrides(scenario(blank), {
      ...overrides,
      ...(length !== undefined && { length }),
    }),
  );
  if (duration > limits.duration) {
    (durationEntry ?? fields.rate ?? file).fail(
      `the workload lasts ${formatDuration(duration)}: expected at most ${formatDuration(limits.duration)}`,
    );
  }
  // Each arrival is a whole batch.
  const arrivals = countArrivals(workload!.arrivals as OpenArrivals, 0, duration);
  const requests = arrivals * (overrides.batch ?? 1);
  if (requests > limits.requests) {
    (fields.rate ?? durationEntry ?? file).fail(
      `the workload has about ${Math.round(requests)} requests: expected at most ${limits.requests}; lower the rate or the duration, or use quorate plan`,
    );
  }
  return { workload: workload as DrawnWorkload, duration, requests, fields, options };
}
