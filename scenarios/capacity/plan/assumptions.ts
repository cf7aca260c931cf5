/** Lists the defaults that a plan used, each with the flag that changes it. */

import type { Assumption } from "../../../properties/capacity/capacity-plan.ts";
import { defaultItemCount } from "../../../sim/client/request-log/initial-table-state.ts";
import type { KeyChoice } from "../../../sim/client/workload/keys.ts";
import { isGeneratedSortKey } from "../../../sim/client/workload/sort-keys.ts";
import { bytesText, countText, shareText } from "../../../sim/parts/text/number-text.ts";
import { sdks } from "../../../sim/systems/dynamodb/driver.ts";
import { defaultBatchSize } from "../../../sim/systems/dynamodb/streams/consumer/batch-rules.ts";
import {
  averageItemBytes,
  type DescribedCapacity,
  type DescribedTable,
} from "../../engine/described-table.ts";
import {
  formatIndexKeys,
  listAssumedConstantKeys,
  listKeyAttributes,
} from "../../engine/index-keys.ts";
import type { WorkloadFlagValues } from "../../inputs/workload/workload-flag-parser.ts";
import { day } from "../load.ts";
import { describeValues } from "./index-entries.ts";
import type { PlanInput } from "./input.ts";
import type { PlanState } from "./setup.ts";
import { hasAutoScaling } from "./starting-capacity.ts";
import { sumBy } from "./timeline.ts";
import { countRequests } from "./traffic/request-costs.ts";
import { countKeysWithItems } from "./traffic/workload-items.ts";

/** An assumption is listed if its first element is true. */
type Candidate = readonly [applies: boolean, flag: string, text: string, summary?: string];

/** @param described the table before the flags are applied */
export function listAssumptions(
  state: PlanState,
  described: Partial<DescribedTable>,
  flags: WorkloadFlagValues,
): readonly Assumption[] {
  const candidates = [
    ...(state.input.log === undefined ? listWorkloadDefaults(state) : []),
    ...listTableDefaults(state, described, flags),
    ...listIndexDefaults(state),
    ...listClientDefaults(state),
  ];
  return candidates.flatMap(([applies, flag, text, summary]) =>
    applies ? [{ text, flag, ...(summary && { summary }) }] : [],
  );
}

function listWorkloadDefaults({ input, traffic }: PlanState): readonly Candidate[] {
  const { overrides, workload, metrics, hasDefaults, table } = input;
  const counts = countRequests(workload);
  const isFromFlags = metrics === undefined && hasDefaults;
  const isUnset = (name: keyof typeof overrides): boolean =>
    hasDefaults && overrides[name] === undefined;
  const rate = countText(traffic.timeline.read[0]! + traffic.timeline.write[0]!);
  const sizeSource = averageItemBytes(table) === traffic.itemBytes ? ", the table's mean" : "";
  const { sort } = workload;
  return [
    [isFromFlags && isUnset("rate"), "--rate", `Clients send ${rate} requests per second.`],
    [
      metrics === undefined && input.lastingWindow !== undefined && input.length === day,
      "--length",
      "The workload lasts one day. A last rate with a duration, such as 30/s:2h, ends it sooner.",
      input.periods.length > 1 ? "a load that continues for one day" : "one day",
    ],
    [
      isFromFlags && isUnset("writes") && isUnset("requests"),
      "--writes",
      `${Math.round(100 * counts.write)}% of requests are puts, and the others are gets.`,
      `${Math.round(100 * counts.write)}% puts`,
    ],
    [
      isUnset("itemBytes"),
      "--item-bytes",
      `An item has ${bytesText(traffic.itemBytes)}${sizeSource}.`,
      `items of ${bytesText(traffic.itemBytes)}`,
    ],
    [isUnset("keys"), "--keys", `Requests go to ${describeKeys(workload.keys)}.`],
    [
      isUnset("sortKeys") && sort?.kind === "drawn",
      "--sort-keys",
      `Each partition key has ${sort?.kind === "drawn" ? sort.of : 0} sort keys.`,
    ],
    [
      isUnset("limit") && counts.query > 0,
      "--limit",
      "Each query reads all items of its partition key.",
    ],
    [
      isUnset("reads") && counts.get + counts.query + counts.scan > 0,
      "--reads",
      "Reads are eventually consistent.",
      "eventually consistent reads",
    ],
    [
      isFromFlags &&
        isUnset("items") &&
        !isGeneratedSortKey(sort) &&
        workload.keys.kind !== "latest",
      "--items",
      describeInitialItems(input, traffic.itemBytes),
    ],
    [
      table.bytes === undefined && overrides.items === undefined,
      "--stored",
      `Storage counts at most ${countText(defaultItemCount)} items at the start, and those that writes add.`,
      "an almost empty table",
    ],
    [
      (traffic.recorded?.throttling.length ?? 0) > 0,
      "--sdk",
      `The throttle events include the retries of ${input.clients} clients that make up to ${input.client.attempts} attempts. The other events are demand.`,
    ],
    [
      metrics !== undefined &&
        [metrics, ...(metrics.indexes ?? [])].every(({ throttled }) => throttled === undefined),
      "--workload",
      "The metrics have no series of throttle events, so the consumed capacity is all of the demand.",
      "no throttling during the recording",
    ],
    [
      (metrics?.period ?? 0) > 0,
      "--workload",
      `The rate is constant within each data point of ${(metrics?.period ?? 0) / 1e6} s.`,
      `a constant rate within ${(metrics?.period ?? 0) / 1e6} s`,
    ],
  ];
}

function describeInitialItems(input: PlanInput, itemBytes: number): string {
  const { existing, total } = countKeysWithItems(input, itemBytes);
  if (existing >= total) return "Every key has an item at the start.";
  const start = existing === 0 ? "No item exists" : `${countText(existing)} items exist`;
  return `${start} at the start, and writes insert the others. Reads find their items.`;
}

function describeKeys(keys: KeyChoice): string {
  if (keys.kind === "latest") return "a new key for each insert, and otherwise to recent keys";
  if (keys.kind === "sharded") return `${describeKeys(keys.keys)}, each with ${keys.into} shards`;
  if (keys.kind === "uniform") return `${countText(keys.keys)} equally likely partition keys`;
  if (keys.kind !== "zipf" && keys.kind !== "scrambled-zipf") return `${keys.kind} keys`;
  const distribution = keys.kind === "zipf" ? "a Zipf" : "YCSB's scrambled Zipf";
  return `${countText(keys.keys)} partition keys with ${distribution} distribution (exponent ${keys.exponent})`;
}

function listTableDefaults(
  { input, traffic, stream }: PlanState,
  described: Partial<DescribedTable>,
  flags: WorkloadFlagValues,
): readonly Candidate[] {
  const { table, overrides, workload, config, changes } = input;
  const { capacity, indexes } = table;
  const isProvisioned = capacity.mode === "provisioned";
  const isStartDefault = described.start === undefined && flags.start === undefined;
  const wasProvisioned = described.capacity?.mode === "provisioned";
  const defaultedAttributes = (workload.attributes ?? []).filter(
    ({ name }) => !overrides.attributes?.some((each) => each.name === name),
  );
  const isGenerated = (input.metrics ?? input.log) === undefined && !input.isPreset;
  const isAnySparse = table.indexes.some(({ coverage }) => coverage !== undefined);
  const constantKeys = isGenerated ? listAssumedConstantKeys(workload) : [];
  return [
    [
      described.capacity === undefined && !isProvisioned && flags.onDemand === undefined,
      "--wcu",
      "The table is in on-demand mode.",
      "on-demand mode",
    ],
    [
      isProvisioned && !wasProvisioned && (flags.wcu === undefined) !== (flags.rcu === undefined),
      flags.wcu === undefined ? "--wcu" : "--rcu",
      "The table has the same capacity settings for reads and writes.",
      "the same capacity for reads and writes",
    ],
    [
      isProvisioned &&
        !wasProvisioned &&
        indexes.some(({ kind }) => kind === "global") &&
        flags.indexWcu === undefined,
      "--index-wcu",
      "Each GSI has the same write capacity as the table.",
      "the table's write capacity for each GSI",
    ],
    [
      !isProvisioned && capacity.warmWrite === undefined && capacity.warmRead === undefined,
      "--warm-wcu",
      traffic.previousPeak === undefined
        ? `The table has a warm throughput of ${countText(2 * config.peakWrite)} write units and ${countText(2 * config.peakRead)} read units per second.`
        : "The table has served the busiest minute of the workload file before.",
    ],
    [
      isProvisioned && isStartDefault && input.metrics === undefined,
      "--start",
      `The table ${hasAutoScaling(table) ? "is scaled to the first rate, and " : ""}starts ${describeBurst(capacity)}.`,
    ],
    ...defaultedAttributes.map((attribute): Candidate => {
      const { name, values } = attribute;
      const count = sumBy(describeValues(attribute).classes, (each) => each.count);
      return [
        // Metrics show the load on a GSI, whatever the values of its key are.
        values.kind === "instants" || input.metrics === undefined,
        "--attributes",
        values.kind === "instants"
          ? `Items expire ${values.from / 3_600} hours after they are written.`
          : `The index key "${name}" has ${countText(count)} equally likely values.`,
        values.kind === "instants"
          ? `expiry after ${values.from / 3_600} h`
          : `${countText(count)} values of "${name}"`,
      ];
    }),
    [
      constantKeys.length > 0,
      "--sets",
      `No put changes ${formatIndexKeys(constantKeys)}.`,
      `no change of ${formatIndexKeys(constantKeys)}`,
    ],
    [
      indexes.some(({ coverage }) => coverage === undefined),
      "--index-coverage",
      `Every item is in every index${isAnySparse ? " without a coverage" : ""}.`,
      isAnySparse ? "no other sparse index" : "no sparse index",
    ],
    [
      table.regions !== undefined && !table.everywhere && table.strong === undefined,
      "--all-regions",
      "All clients are in the first Region.",
      "all clients in the first Region",
    ],
    [
      stream !== undefined && table.reader?.batch === undefined && !table.consumers?.length,
      "--function",
      `A Lambda function reads the stream in batches of up to ${defaultBatchSize} records.`,
      `a stream consumer with batches of ${defaultBatchSize}`,
    ],
    [
      stream !== undefined && changes.consumerProcessingTime === undefined,
      "--set consumerProcessingTime",
      `The stream's consumer needs ${config.consumerProcessingTime / 1_000} ms per batch.`,
      `${config.consumerProcessingTime / 1_000} ms per stream batch`,
    ],
  ];
}

function listIndexDefaults({ input, resources, traffic }: PlanState): readonly Candidate[] {
  const { table, overrides, config } = input;
  const unsized = table.indexes.filter(({ bytes }) => bytes === undefined).map(({ name }) => name);
  const sortKeyAssumptions = resources.slice(1).flatMap(({ name: gsi, index, keys, write }) => {
    const needsSplit = keys.some(
      (key) => key.parts > 1 && key.write * write.peakRate > write.partitionLimit,
    );
    if (!needsSplit || !config.splitting) return [];
    return listKeyAttributes(table.indexes[index]!.sortKey).map((name): Candidate => {
      const attribute = overrides.attributes?.find((each) => each.name === name);
      const [override, flag, value] =
        name === table.sortKey
          ? [overrides.sortKeys, "--sort-keys", "time"]
          : name === table.partitionKey
            ? [overrides.keys, "--keys", "sequential:1e9"]
            : [attribute, "--attributes", `${name}=sequential:1e9`];
      return [
        override === undefined,
        flag,
        `The sort key "${name}" of ${gsi} has unordered values, so splits can spread a hot key. They cannot if it is a timestamp: use ${flag} ${value}.`,
      ];
    });
  });
  return [
    ...sortKeyAssumptions,
    ...table.indexes.map(({ name, coverage = 1 }, position): Candidate => {
      const share = traffic.indexShares?.[position] ?? coverage;
      return [
        Math.abs(share - coverage) > 0.05 * coverage,
        "--index-coverage",
        `A hash decides which items are in ${name}. It has ${shareText(coverage)} of the items, which receive ${shareText(share)} of the writes.`,
      ];
    }),
    [
      (table.bytes ?? 0) > 0 && unsized.length > 0,
      "--index-coverage",
      `The size of ${unsized.join(", ")} is estimated from the table's size, the projection and the coverage.`,
    ],
  ];
}

/** Clients matter only when they retry. */
function listClientDefaults({ input, context, writes }: PlanState): readonly Candidate[] {
  const { client, changes, clients, overrides, log, hasDefaults } = input;
  const attempts = writes.retries.delays.length + 1;
  const isThrottled = context.limits.length > 0;
  if (attempts === 1)
    return [[isThrottled, "--sdk", "Clients make one attempt for each request.", "one attempt"]];
  return [
    [
      isThrottled && changes["client.sdk"] !== undefined,
      "--sdk",
      `Clients use ${sdks.versions![client.sdk!]}, with up to ${attempts} attempts.`,
    ],
    [
      isThrottled &&
        changes["client.sdk"] === undefined &&
        changes["client.attempts"] === undefined,
      "--sdk",
      `Clients use the JavaScript SDK, which makes up to ${attempts} attempts.`,
      `the JavaScript SDK's ${attempts} attempts`,
    ],
    [
      isThrottled &&
        overrides.clients === undefined &&
        context.quota.cost > 0 &&
        !log &&
        hasDefaults,
      "--clients",
      `There are ${clients} clients, each with its own retry quota.`,
      `${clients} clients`,
    ],
  ];
}

function describeBurst({
  savedBurst: { read, write } = { read: false, write: false },
}: DescribedCapacity) {
  if (!read && !write) return "without burst capacity";
  return `with full burst capacity${read && write ? "" : ` only for ${read ? "reads" : "writes"}`}`;
}
