/**
 * A possible fix for throttling or cost, expressed as flags with which the same run is repeated.
 */

import type { DescribedTable } from "../engine/described-table.ts";
import type { WorkloadFlagValues } from "../inputs/workload/workload-flag-parser.ts";

export interface ThrottlingFix {
  /** A short description of the fix, for display. */
  readonly what: string;
  /** The flags to add to the run, by name. */
  readonly flags: WorkloadFlagValues;
  /** The run's flags that this fix replaces. */
  readonly without: readonly string[];
}

/** The results of a run that determine which fixes apply. */
export interface ThrottlingSummary {
  /** The number of throttled requests for each throttling reason that DynamoDB reports. */
  readonly refused: ReadonlyMap<string, number>;
  /**
   * The RCU and WCU that each table and index would have needed in its busiest minute to serve
   * every request.
   */
  readonly needs: ReadonlyMap<string, CapacityRates>;
}

interface CapacityRates {
  readonly read: number;
  readonly write: number;
}

export interface FixContext {
  readonly table: Pick<DescribedTable, "name" | "capacity" | "indexes">;
  /** The workload and capacity flags of the run. */
  readonly load: WorkloadFlagValues;
  /**
   * True for a generated workload. A request log has fixed keys and read consistency, which no flag
   * can change.
   */
  readonly isDrawn: boolean;
}

/**
 * Returns the fixes in the order in which to try them. The list is empty if no fix applies to the
 * run's throttling.
 */
export function listFixes(
  throttling: ThrottlingSummary,
  context: FixContext,
): readonly ThrottlingFix[] {
  const { refused } = throttling;
  const reasons = [...refused.keys()];
  const hasReason = (pattern: RegExp): boolean => reasons.some((reason) => pattern.test(reason));
  const { table } = context;
  const isProvisioned = table.capacity.mode === "provisioned";
  const fixes: ThrottlingFix[] = [];
  const hitProvisionedLimit = hasReason(/ProvisionedThroughput/);
  if (hitProvisionedLimit && !hasReason(/^Table/))
    fixes.push(...raiseIndexCapacity(throttling, context));
  if (hitProvisionedLimit) fixes.push(onDemand, ...raiseCapacity(throttling, context));
  if (hasReason(/MaxOnDemand/)) fixes.push(removeOnDemandMaximum(context));
  // A KeyRange reason means that a single partition exceeded its throughput limit.
  if (hasReason(/KeyRange/)) {
    if (!isProvisioned) fixes.push(...raiseWarmThroughput(throttling, context));
    if (context.isDrawn && hasReason(/^Table/)) fixes.push(shardPartitionKeys);
    if (context.isDrawn && hasReason(/^Index/)) fixes.push(...shardIndexKey(context));
  }
  if (hasReason(/^Index/) && table.indexes.some(({ projection }) => projection !== "keys-only")) {
    fixes.push(keysOnlyProjection);
  }
  if (hasReason(/Read/) && context.isDrawn && context.load.reads === "strong")
    fixes.push(eventualReads);
  return fixes;
}

/** Returns changes that may lower the cost of a run without throttling. */
export function listCostSavings(
  throttling: ThrottlingSummary,
  context: FixContext,
): readonly ThrottlingFix[] {
  const { table, load, isDrawn } = context;
  return [
    ...(table.capacity.mode === "provisioned" ? [onDemand] : []),
    ...provisionForPeak(throttling, context),
    ...(isDrawn && load.reads === "strong" ? [eventualReads] : []),
    ...(table.indexes.some(({ projection }) => projection !== "keys-only")
      ? [keysOnlyProjection]
      : []),
  ];
}

/** The flags that set a table's capacity mode and capacity. */
const capacityFlags = ["wcu", "rcu", "onDemand", "maxWcu", "maxRcu", "indexWcu", "indexRcu"];

const onDemand: ThrottlingFix = {
  what: "on-demand mode",
  flags: { onDemand: "" },
  without: [...capacityFlags, "updateTable"],
};

/** The target utilization of provisioned capacity, which is also auto scaling's target. */
const targetUtilization = 0.7;

const unitsToProvision = (used: number): number => Math.max(1, Math.ceil(used / targetUtilization));

function provisionForPeak(
  throttling: ThrottlingSummary,
  context: FixContext,
): readonly ThrottlingFix[] {
  const { write, read, index } = computeRequiredCapacity(throttling, context);
  const indexFlags =
    index === undefined ? {} : { indexWcu: `${index.write}`, indexRcu: `${index.read}` };
  return [
    {
      what: `provision ${write} WCU and ${read} RCU`,
      flags: { wcu: `${write}`, rcu: `${read}`, ...indexFlags },
      without: [...capacityFlags, "updateTable"],
    },
  ];
}

/** Returns two fixes: provisioning for the peak, and auto scaling up to the peak. */
function raiseCapacity(
  throttling: ThrottlingSummary,
  context: FixContext,
): readonly ThrottlingFix[] {
  const { capacity } = context.table;
  const { write, read, index } = computeRequiredCapacity(throttling, context);
  const formatRange = (current = 1, max: number): string =>
    current < max ? `${current}..${max}` : `${current}`;
  const scaled = { wcu: formatRange(capacity.write, write), rcu: formatRange(capacity.read, read) };
  const indexFlags =
    index === undefined
      ? {}
      : { indexWcu: `1..${index.write + 1}`, indexRcu: `1..${index.read + 1}` };
  return [
    ...provisionForPeak(throttling, context),
    {
      what: describeAutoScaling(
        [
          (capacity.write ?? 1) < write ? `${write} WCU` : "",
          (capacity.read ?? 1) < read ? `${read} RCU` : "",
        ].filter((part) => part !== ""),
      ),
      flags: { ...scaled, ...indexFlags },
      without: [...capacityFlags, "updateTable"],
    },
  ];
}

/** Raises only the GSI's capacity, for runs in which the table itself was not throttled. */
function raiseIndexCapacity(
  throttling: ThrottlingSummary,
  context: FixContext,
): readonly ThrottlingFix[] {
  const { index } = computeRequiredCapacity(throttling, context);
  if (index === undefined) return [];
  return [
    {
      what: `provision ${index.write} WCU for the GSI`,
      flags: { indexWcu: `${index.write}` },
      without: ["indexWcu"],
    },
  ];
}

const describeAutoScaling = (units: readonly string[]): string =>
  units.length === 0 ? "auto scaling for the GSIs" : `auto scaling up to ${units.join(" and ")}`;

/**
 * Returns the RCU and WCU to provision for the table. `index` is the highest requirement of any
 * index, or undefined if the table has no GSI.
 */
function computeRequiredCapacity({ needs }: ThrottlingSummary, { table }: FixContext) {
  let [read, write] = [1, 1];
  let index: CapacityRates | undefined;
  for (const [name, need] of needs) {
    // A name with a slash identifies an index.
    if (name.includes("/")) {
      index = {
        read: Math.max(index?.read ?? 1, unitsToProvision(need.read)),
        write: Math.max(index?.write ?? 1, unitsToProvision(need.write)),
      };
    } else {
      read = Math.max(read, unitsToProvision(need.read));
      write = Math.max(write, unitsToProvision(need.write));
    }
  }
  const hasIndex = table.indexes.some(({ kind }) => kind === "global");
  return { read, write, index: hasIndex ? (index ?? { read: 1, write: 1 }) : undefined };
}

const removeOnDemandMaximum = ({ table }: FixContext): ThrottlingFix => ({
  what: `remove the on-demand maximum of ${table.capacity.maxWrite ?? table.capacity.maxRead} units`,
  flags: { onDemand: "" },
  without: ["maxWcu", "maxRcu"],
});

/**
 * Adds 25% and rounds up to a multiple of 1,000, because traffic is never spread evenly across
 * partitions.
 */
const addHeadroom = (units: number): number => Math.ceil((units * 1.25) / 1_000) * 1_000;

function raiseWarmThroughput(
  { needs, refused }: ThrottlingSummary,
  { table }: FixContext,
): readonly ThrottlingFix[] {
  const need = needs.get(table.name);
  const isWriteThrottled = [...refused.keys()].some((reason) => /Write/.test(reason));
  const units = need === undefined ? 0 : addHeadroom(isWriteThrottled ? need.write : need.read);
  // A new on-demand table already supports this much throughput.
  if (units <= (isWriteThrottled ? 4_000 : 12_000)) return [];
  const flag = isWriteThrottled ? "warmWcu" : "warmRcu";
  return [
    {
      what: `warm throughput of ${units} ${isWriteThrottled ? "WCU" : "RCU"}`,
      flags: { [flag]: `${units}` },
      without: [flag],
    },
  ];
}

const shardPartitionKeys: ThrottlingFix = {
  what: "10 shards per partition key",
  flags: { shards: "10" },
  without: ["shards"],
};

/** Gives the GSI's partition key ten times as many distinct values. */
function shardIndexKey({ table, load }: FixContext): readonly ThrottlingFix[] {
  const { attributes } = load;
  const key = table.indexes.find(({ kind }) => kind === "global")?.partitionKey;
  const parts = (attributes ?? "").split(",").map((part) => part.trim());
  const keyAttribute = parts.find((part) => part.startsWith(`${key}=`));
  const values = Number(keyAttribute?.split("=")[1]);
  if (key === undefined || !Number.isInteger(values) || values < 1) return [];
  const shardedAttributes = parts
    .map((part) => (part === keyAttribute ? `${key}=${values * 10}` : part))
    .join(",");
  return [
    {
      what: `10 shards per value of the GSI key ${key}`,
      flags: { attributes: shardedAttributes },
      without: ["attributes"],
    },
  ];
}

const keysOnlyProjection: ThrottlingFix = {
  what: "KEYS_ONLY index projections",
  flags: { projection: "keys-only" },
  without: ["projection"],
};

const eventualReads: ThrottlingFix = {
  what: "eventually consistent reads",
  flags: { reads: "eventual" },
  without: ["reads"],
};
