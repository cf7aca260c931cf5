/**
 * Finds the defaults that decide a plan's answer. Each default is replaced by its "opposite", a
 * plausible other value such as evenly spread keys instead of skewed ones, and the table is planned
 * again. Each `oppose*` function returns the flags for the opposites of one default.
 */

import {
  formatPlanAnswer,
  type TestedOpposite,
} from "../../properties/capacity/capacity-answer.ts";
import { formatLongTime } from "../../properties/capacity/capacity-limit-text.ts";
import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import { type CapacityTargets, isNo } from "../../properties/results/capacity-result.ts";
import {
  defaultItemCount,
  maxPreloadedItems,
} from "../../sim/client/request-log/initial-table-state.ts";
import { isGeneratedSortKey } from "../../sim/client/workload/sort-keys.ts";
import { computeMaxItemSize } from "../../sim/client/workload/value-size.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import { countText } from "../../sim/parts/text/number-text.ts";
import { tryPlan } from "../capacity/case-plan.ts";
import type { PlanInput } from "../capacity/plan/input.ts";
import { resolveOptions } from "../capacity/plan/options.ts";
import { type Planner, type PlanOptions, planCapacity } from "../capacity/plan/plan.ts";
import { hasAutoScaling } from "../capacity/plan/starting-capacity.ts";
import { computeKeyShares } from "../capacity/plan/traffic/key-shares.ts";
import { countKeysWithItems } from "../capacity/plan/traffic/workload-items.ts";
import {
  formatIndexKeys,
  listAssumedConstantKeys,
  listKeyAttributes,
} from "../engine/index-keys.ts";
import { defaultTarget, toUnits } from "./dimensions.ts";
import { canHidePeak, hiddenPeakShare, planHiddenPeak } from "./traffic-variations.ts";

type Opposite = Pick<TestedOpposite, "assumption" | "condition" | "load" | "settings">;

/** A smaller difference in cost does not change a decision. */
const costTolerance = 0.2;

/** A difference of fewer dollars per month than this does not change a decision either. */
const minCostDifference = 1;

const differs = (cost: number, original: number): boolean =>
  Math.abs(cost - original) > Math.max(minCostDifference, costTolerance * original);

/** Plans only the opposites that can make a difference to this plan. */
export function testOppositeAssumptions(
  options: PlanOptions,
  plan: CapacityPlan,
  targets: CapacityTargets = {},
): readonly TestedOpposite[] {
  const input = resolveOptions(options);
  const assumed = new Set(plan.assumptions.map(({ flag }) => flag));
  const isYes = !isNo(formatPlanAnswer(plan, targets));
  const test = (opposite: Opposite, planner: Planner = planCapacity): TestedOpposite[] => {
    const oppositePlan = tryPlan(applyOpposite(options, opposite), planner);
    // An opposite that contradicts another option is not plausible.
    if (oppositePlan instanceof Error) return [];
    const { monthlyCost, month12Cost, fullCollection } = oppositePlan;
    // Recorded throttling happened, whether or not the puts were inserts.
    const isRecorded =
      opposite.load.keys === "latest" &&
      plan.recordedThrottling?.some(({ cause }) => cause === "partition");
    const throttling = isRecorded ? plan : oppositePlan;
    const { throttledShare } = throttling;
    const changesAnswer = isNo(formatPlanAnswer(throttling, targets)) === isYes;
    const changesCost =
      differs(monthlyCost, plan.monthlyCost) ||
      differs(month12Cost ?? monthlyCost, plan.month12Cost ?? plan.monthlyCost);
    const later = {
      ...(month12Cost !== undefined && { month12Cost }),
      ...(!fullCollection !== !plan.fullCollection && {
        collectionFullAt: fullCollection?.at ?? null,
      }),
    };
    return [{ ...opposite, throttledShare, monthlyCost, changesAnswer, changesCost, ...later }];
  };
  const testAll = (...opposers: (typeof opposeKeys)[]): TestedOpposite[] =>
    opposers
      .flatMap((opposer) => opposer(input, plan))
      .filter(({ assumption }) => assumed.has(assumption))
      .flatMap((opposite) => test(opposite));
  const ofThrottling = testAll(opposeKeys, opposeStart, opposeWarmThroughput);
  const otherOpposites = testAll(
    opposeOverwrites,
    opposeShortQueries,
    opposeIndexKeys,
    opposeSameCapacity,
    opposeLength,
  ).concat(canHidePeak(options) ? test(opposeConstantRate(input), planHiddenPeak) : []);
  // Users cannot look these values up, so one that changes only the cost would be noise.
  const ofService = opposeService(input, plan, isYes)
    .flatMap((opposite) => test(opposite))
    .filter(({ changesAnswer }) => changesAnswer);
  // Changing keys only add writes, and would raise the cost of nearly every on-demand table.
  const ofKeys = isYes
    ? testAll(opposeConstantKeys).filter(({ changesAnswer }) => changesAnswer)
    : [];
  otherOpposites.push(...ofKeys, ...ofService);
  if (isYes || ofThrottling.length < 2 || ofThrottling.some(({ changesAnswer }) => changesAnswer))
    return [...ofThrottling, ...otherOpposites];
  // Two defaults can each cause throttling, so that neither decides the answer alone.
  const combined = test({
    assumption: ofThrottling[0]!.assumption,
    condition: ofThrottling.map(({ condition }) => condition).join(" and "),
    load: Object.assign({}, ...ofThrottling.map(({ load }) => load)),
  }).filter(({ changesAnswer }) => changesAnswer);
  return [...(combined.length > 0 ? combined : ofThrottling), ...otherOpposites];
}

function applyOpposite(options: PlanOptions, opposite: Opposite): PlanOptions {
  const settings = { ...options.settings, ...opposite.settings };
  return { ...options, load: { ...options.load, ...opposite.load }, settings };
}

/** AWS's hands-on lab on back pressure wrote 20,000 to 30,000 items past a GSI with 1 WCU. */
const labQueueSize = 30_000;

/** Returns the opposites of the values that AWS does not publish, unless the user has set them. */
function opposeService(
  { config, changes }: PlanInput,
  { limits, resources, dependsOnSeed: canBeHot }: CapacityPlan,
  isYes: boolean,
): Opposite[] {
  const oppose = (condition: string, value: string, name: string, ...related: string[]) =>
    [name, ...related].some((each) => each in changes)
      ? []
      : [{ assumption: "--set", condition, load: {}, settings: { [name]: value } }];
  if (!isYes) {
    const hasBackPressure = limits.some(
      ({ resourceKind, direction }) => resourceKind === "gsi" && direction === "write",
    );
    const condition = `a GSI's queue holds ${countText(labQueueSize)} writes, as AWS's lab on back pressure suggests`;
    return hasBackPressure
      ? oppose(condition, String(labQueueSize), "gsiMinQueueSize", "gsiQueueDuration")
      : [];
  }
  const hasSplit = resources.some(({ partitions }) => partitions.end > partitions.start);
  const longest = formatDuration(config.maxSplitDuration);
  return [
    ...(hasSplit
      ? oppose(
          "every split takes the longest assumed time",
          longest,
          "minSplitDuration",
          "maxSplitDuration",
        )
      : []),
    // With a smaller bucket, a run would throttle random arrivals far below the limit.
    ...(canBeHot
      ? oppose("a partition saves almost no unused capacity", "100ms", "partitionBurstDuration")
      : []),
  ];
}

function opposeConstantRate({ metrics }: PlanInput): Opposite {
  const period = metrics!.period!;
  const condition = `half of the requests in each data point of ${formatLongTime(period)} arrive within ${formatLongTime(period * hiddenPeakShare)}`;
  return { assumption: "--workload", condition, load: {} };
}

/** The share of the most popular key in the default Zipf distribution. */
const typicalHotShare = 0.1;

function opposeKeys({ metrics, scale, config }: PlanInput, plan: CapacityPlan): Opposite[] {
  if (metrics === undefined) {
    const isHot = plan.fullCollection || plan.limits.some(({ kind }) => kind === "partition");
    const load = { keys: "10000" };
    return isHot ? [{ assumption: "--keys", condition: "keys are evenly spread", load }] : [];
  }
  // A partition served the hottest key of the recorded traffic, which bounds that key's share.
  const { read, write } = plan.resources[0]!;
  const peakInPartitions = Math.max(
    read.peakRequested / config.partitionReadLimit,
    write.peakRequested / config.partitionWriteLimit,
  );
  const share = Math.floor(1e3 * Math.min(typicalHotShare, (0.9 * scale) / peakInPartitions)) / 1e3;
  if (share * peakInPartitions <= 1) return [];
  const condition = `one key gets ${Number((100 * share).toFixed(1))}% of the requests`;
  return [{ assumption: "--keys", condition, load: { keys: `hot:${share}:1M` } }];
}

/** With more items than this, most puts are inserts even with a fixed number of sort keys. */
const maxItemsForOverwrites = 1e8;

function opposeOverwrites(input: PlanInput, plan: CapacityPlan): Opposite[] {
  const { resources, derivedIndexes = [] } = plan;
  const { table, workload, overrides, log, isPreset } = input;
  const { mix, keys, sort } = workload;
  if (log || isPreset || resources[0]!.write.requestedUnits === 0) return [];
  // With metrics, inserts change the storage, which is not priced if its size is unknown. They also
  // change the derived writes of a KEYS_ONLY index, which an overwrite skips.
  const derivesInserts = table.indexes.some(
    ({ name, projection }) =>
      projection === "keys-only" && derivedIndexes.some((index) => index.name === name),
  );
  if (input.metrics !== undefined && table.bytes === undefined && !derivesInserts) return [];
  if (isGeneratedSortKey(sort) || computeKeyShares(keys).isGenerated) return [];
  const itemBytes = computeMaxItemSize(workload);
  const { existing, total } = countKeysWithItems(input, itemBytes);
  const condition = "every put is an insert";
  const hasPuts = mix.put + mix.putIfAbsent > 0;
  const hasDefaultSortKeys = table.sortKey !== undefined && overrides.sortKeys === undefined;
  const newSortKeys = { assumption: "--sort-keys", condition, load: { sortKeys: "random" } };
  const newKeys = { assumption: "--keys", condition, load: { keys: "latest" } };
  if (overrides.keys === undefined && hasPuts) return [hasDefaultSortKeys ? newSortKeys : newKeys];
  const assumption = "--items";
  const opposites: Opposite[] =
    hasPuts && hasDefaultSortKeys && total <= maxItemsForOverwrites ? [newSortKeys] : [];
  if (existing > total / 2) {
    // Few keys that are drawn at random soon have their items anyway.
    const staysEmpty =
      keys.kind === "sequential" || mix.putIfAbsent > 0 || existing > defaultItemCount;
    const empty = {
      assumption,
      condition: "no key has an item at the start",
      load: { items: "0" },
    };
    return staysEmpty ? [...opposites, empty] : opposites;
  }
  const fullTable = { assumption, condition: "every key has an item at the start" };
  if (total <= maxPreloadedItems)
    return [...opposites, { ...fullTable, load: { items: String(total) } }];
  // Only `--stored` can hold more items. It is not tried if it would change nothing but storage.
  const dependsOnItems =
    table.indexes.some(({ projection }) => projection === "keys-only") ||
    overrides.attributes !== undefined ||
    mix.delete + (mix.scan ?? 0) + (mix.query ?? 0) > 0;
  if (!dependsOnItems || table.bytes || table.expiry) return opposites;
  const stored = `${Math.ceil((total * itemBytes) / (1 << 30))}GB`;
  return [...opposites, { ...fullTable, load: { stored } }];
}

/** By default, a partition key can have fewer items than a query's `--limit`. */
function opposeShortQueries(input: PlanInput): Opposite[] {
  const { table, workload, overrides } = input;
  const { limit, index, sortKeys, attributes } = overrides;
  if (limit === undefined) return [];
  const condition = `every query finds ${limit} items`;
  const gsi = table.indexes.find(({ name, kind }) => name === index && kind === "global");
  const key = gsi?.partitionKey ?? table.partitionKey;
  if (key === table.partitionKey) {
    const isShort =
      sortKeys === undefined && workload.sort?.kind === "drawn" && workload.sort.of < limit;
    return isShort
      ? [{ assumption: "--sort-keys", condition, load: { sortKeys: String(limit) } }]
      : [];
  }
  if (attributes !== undefined || !workload.attributes?.some(({ name }) => name === key)) return [];
  // With twice the limit on average, few values have fewer items than the limit.
  const { existing } = countKeysWithItems(input, computeMaxItemSize(workload));
  const values = Math.max(1, Math.floor(existing / (2 * limit)));
  return [{ assumption: "--attributes", condition, load: { attributes: `${key}=${values}` } }];
}

/** A status is the usual GSI key with few values, and a timestamp is its usual sort key. */
const statusValues = 3;

function opposeIndexKeys({ table, overrides, config }: PlanInput, plan: CapacityPlan): Opposite[] {
  const listOwnKeys = (key: string | undefined) =>
    listKeyAttributes(key).filter((name) => name !== table.partitionKey && name !== table.sortKey);
  const index = table.indexes.find(({ name, partitionKey }) => {
    const writes = plan.resources.find((each) => each.kind === "gsi" && each.name === name)?.write;
    const isBusy = (writes?.peakRequested ?? 0) > statusValues * config.partitionWriteLimit;
    return isBusy && listOwnKeys(partitionKey)[0] === partitionKey;
  });
  if (index === undefined || overrides.attributes !== undefined) return [];
  const attributes = [
    `${index.partitionKey}=${statusValues}`,
    ...listOwnKeys(index.sortKey).map((name) => `${name}=sequential:1e9`),
  ].join(",");
  const condition = `the GSI key ${index.partitionKey} has only ${statusValues} values`;
  return [{ assumption: "--attributes", condition, load: { attributes } }];
}

function opposeConstantKeys({ workload }: PlanInput): Opposite[] {
  const names = listAssumedConstantKeys(workload);
  const load = { sets: [...(workload.sets ?? []), ...names].join(",") };
  return [{ assumption: "--sets", condition: `puts change ${formatIndexKeys(names)}`, load }];
}

function opposeStart(
  { table, metrics, log }: PlanInput,
  { limits, resources }: CapacityPlan,
): Opposite[] {
  const assumption = "--start";
  const [isScaled, isThrottled] = [hasAutoScaling(table), limits.length > 0];
  // A table whose traffic was recorded is not new.
  const isRecorded = (metrics ?? log) !== undefined;
  const series = resources.flatMap(({ read, write }) => [read, write]);
  const exceedsCapacity = series.some(({ requested, provisioned }) =>
    provisioned?.some((units, at) => requested[at]! > units),
  );
  const lacksBurst = series.some(
    ({ requested, provisioned }) => provisioned && requested[0]! >= provisioned[0]!,
  );
  const opposites: Opposite[] = [];
  if (isThrottled && !isScaled && lacksBurst) {
    const condition = "the table starts with full burst capacity";
    opposites.push({ assumption, condition, load: { start: "in-service" } });
  }
  if (!isRecorded && (isScaled || (exceedsCapacity && !isThrottled))) {
    const condition = isScaled
      ? "auto scaling starts at its minimum"
      : "the table starts without burst capacity";
    opposites.push({ assumption, condition, load: { start: "new" } });
  }
  return opposites;
}

/** Queries and scans read more as the table fills, so the first day can be the lightest. */
function opposeLength({ workload }: PlanInput, { resources }: CapacityPlan): Opposite[] {
  const { query = 0, scan = 0 } = workload.mix;
  const isGrowing = resources.some(
    ({ read: { requested } }) => requested.at(-1)! > 1.02 * requested[requested.length >> 1]!,
  );
  const opposite = { assumption: "--length", condition: "the workload lasts 30 days" };
  return query + scan > 0 && isGrowing ? [{ ...opposite, load: { length: "30d" } }] : [];
}

/** `--wcu` alone also sets the RCU, and the other way around. */
function opposeSameCapacity({ table }: PlanInput, { resources }: CapacityPlan): Opposite[] {
  const { capacity } = table;
  if (capacity.mode !== "provisioned") return [];
  return (["read", "write"] as const).flatMap((direction) => {
    const flag = direction === "read" ? "rcu" : "wcu";
    const needed = toUnits(resources[0]![direction].peakRequested / defaultTarget);
    const condition = `the table has only the ${flag.toUpperCase()} that it needs`;
    const opposite = { assumption: `--${flag}`, condition, load: { [flag]: String(needed) } };
    return 2 * needed < (capacity[direction] ?? 0) ? [opposite] : [];
  });
}

/** An on-demand table's warm throughput is twice the highest rate that it has served. */
function opposeWarmThroughput(
  { config }: PlanInput,
  { limits, resources }: CapacityPlan,
): Opposite[] {
  if (!limits.some(({ kind }) => kind === "previous-peak" || kind === "partition")) return [];
  const flags = [
    ["warmWcu", "table", "write", config.peakWrite],
    ["warmRcu", "table", "read", config.peakRead],
    ["indexWarmWcu", "gsi", "write", config.peakWrite],
    ["indexWarmRcu", "gsi", "read", config.peakRead],
  ] as const;
  const entries = flags.flatMap(([flag, kind, direction, initialPeak]) => {
    const peaks = resources.map((each) => (each.kind === kind ? each[direction].peakRequested : 0));
    const peak = Math.max(...peaks);
    // This is twice the peak, rounded up to a multiple of 1,000.
    const warm = Math.min(config.tableQuota, Math.ceil(peak / 500) * 1_000);
    return peak > initialPeak ? [[flag, String(warm)] as const] : [];
  });
  const condition = "the table has served this traffic before";
  const load = Object.fromEntries(entries);
  return entries.length === 0 ? [] : [{ assumption: "--warm-wcu", condition, load }];
}
