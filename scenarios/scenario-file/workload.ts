/** Reads `workload` and `duration` with the parsers of the workload flags. */

import { countArrivals, poisson, withRates } from "../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { countReadBacks } from "../../sim/client/workload/read-back.ts";
import { type DrawnWorkload, openLoop } from "../../sim/client/workload/workload.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import { region } from "../../sim/parts/replication/region.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import { findMinLength, fitLength, hasOwnLength } from "../engine/overrides/rate-schedule.ts";
import { applyWorkloadOverrides } from "../engine/overrides/workload-overrides.ts";
import { scenario } from "../engine/scenario.ts";
import { isObject } from "../inputs/parsing.ts";
import { createTableWorkload } from "../inputs/workload/table-workload.ts";
import {
  type OptionValues,
  parseWorkloadFlags,
  toFlagText,
  type WorkloadFlagValues,
} from "../inputs/workload/workload-flag-parser.ts";
import type { Entry } from "./entry.ts";
import { applyOptions, readOptions } from "./options.ts";
import { applyFileOnlyForms, applyFileOnlyKeys, type WorkloadFields } from "./workload-details.ts";

export interface FileWorkload {
  readonly workload: DrawnWorkload;
  readonly duration: Duration;
  /** The expected number of requests, or 0 for a closed loop. */
  readonly requests: number;
  readonly fields: WorkloadFields;
  /** True if `options` leaves out a key or value that no flag has. */
  readonly hasFileOnlyKeys: boolean;
  /** The keys that have a flag. */
  readonly options: OptionValues;
}

/** The defaults of a file without a table. */
const smallWorkload = openLoop({
  arrivals: poisson({ perSecond: 50 }),
  writes: 0.5,
  reads: "eventual",
  keys: uniformKeys({ keys: 100 }),
  finds: true,
});

/** Returns the flags that give `my-table` this workload, without its length. */
export function toPlanFlags({ options }: FileWorkload, table: DeployedTable): WorkloadFlagValues {
  const {
    clients,
    length: _,
    ...others
  } = Object.fromEntries(Object.entries(options).map(([name, value]) => [name, toFlagText(value)]));
  const smallFlags = {
    rate: "50/s",
    keys: "100",
    itemBytes: "900B",
    ...(!options.requests && { writes: "0.5" }),
  };
  return {
    ...(table.hasSmallLoad && smallFlags),
    ...others,
    // `my-table` has a fixed number of clients in each Region.
    ...(clients && !table.everywhere && { clients }),
  };
}

function createBaseWorkload(table: DeployedTable): DrawnWorkload {
  const workload = createTableWorkload(table);
  if (!table.hasSmallLoad) return workload;
  const { attributes, indexes } = workload;
  return { ...smallWorkload, ...(attributes && { attributes }), ...(indexes && { indexes }) };
}

interface WorkloadTiming {
  /** The length, which the key `duration` may have given. */
  readonly length?: Duration | undefined;
  /** The length, unless the workload has its own. */
  readonly defaultLength?: Duration;
  /** When a tenant starts. The segments of its rate count from then. */
  readonly start?: Duration;
  /** The workload lasts until the last segment of its rate, even if `length` is shorter. */
  readonly cutsRate?: boolean;
}

/** @param section the position of errors that no single key causes */
export function readWorkload(
  section: Entry,
  given: WorkloadFields,
  table: DeployedTable,
  { start = 0 as Duration, ...timing }: WorkloadTiming,
): FileWorkload {
  const {
    workload: base,
    fields,
    hasFileOnlyKeys,
  } = applyFileOnlyForms(createBaseWorkload(table), given);
  const options = readOptions(fields);
  // A number is a count of distinct values, even for the TTL attribute.
  for (const each of isObject(fields.attributes?.value) ? fields.attributes.entries("") : [])
    if (each.key === table.expiry && each.isNumberFromCode) each.duration();
  const overrides = parseWorkloadFlags(options).load;
  const isTimed = hasOwnLength(overrides.rate);
  // By default, at least half of the writes are read back.
  const defaultLength =
    timing.defaultLength &&
    fitLength(
      overrides.rate,
      Math.max(timing.defaultLength, 2 * (base.readBack?.after ?? 0)) as Duration,
    );
  const minLength = timing.cutsRate ? findMinLength(overrides.rate) : 0;
  const givenLength = timing.length && (Math.max(timing.length, minLength) as Duration);
  const length = givenLength ?? overrides.length ?? (isTimed ? undefined : defaultLength);
  const topology = { zones: [], ...region };
  const blank = { name: "", topology, workload: base, duration: seconds(1), cases: [] };
  const { duration, ...applied } = applyOptions(fields, section, () =>
    applyWorkloadOverrides(scenario(blank), {
      ...overrides,
      ...(length !== undefined && { length }),
    }),
  );
  const workload = applyFileOnlyKeys(applied.workload as DrawnWorkload, given);
  const read = { duration, fields: given, options, hasFileOnlyKeys };
  const { arrivals } = workload;
  if (arrivals.kind === "closed") return { ...read, workload, requests: 0 };
  const rates = arrivals.rates?.map((step) => ({ ...step, from: (step.from + start) as Duration }));
  return {
    ...read,
    workload: { ...workload, arrivals: withRates(arrivals, rates) },
    // Each arrival is a whole batch.
    requests:
      countArrivals(arrivals, 0, duration) * ((overrides.batch ?? 1) + countReadBacks(workload)),
  };
}
