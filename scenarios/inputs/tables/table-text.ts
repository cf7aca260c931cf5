import { routeLabels } from "../../../sim/parts/items/stream-vocabulary.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import { bytesText, countOf, plainText } from "../../../sim/parts/text/number-text.ts";
import { defaultBatchSize } from "../../../sim/systems/dynamodb/streams/consumer/batch-rules.ts";
import { formatCapacity } from "../../engine/capacity-text.ts";
import type { DescribedConsumer } from "../../engine/described-table.ts";
import {
  averageItemBytes,
  type DeployedIndex,
  type DeployedTable,
  type DescribedCapacity,
  type DescribedIndex,
  type DescribedTable,
  listNamedConsumers,
} from "../../engine/described-table.ts";

/**
 * Describes a table, with one line for the table, and one for each index, update and note.
 *
 * @param partitions its initial number of partitions, if known
 */
export function formatTableLines(table: DeployedTable, partitions?: number): readonly string[] {
  const { name, bytes, stream, expiry, regions, strong, indexes, pitrRegions, notes = [] } = table;
  const size = partitions === undefined ? [] : [countOf(partitions, "partition")];
  const itemBytes = averageItemBytes(table);
  const facts = [
    ...(table.isImplicit
      ? [
          `an on-demand table with ${size.length > 0 ? `${size}, as many` : "as many partitions"} as the workload needs`,
        ]
      : [`${name}: key ${formatKeys(table)}`, formatUnits(table.capacity), ...size]),
    ...(bytes === undefined || bytes === 0 ? [] : [`${bytesText(bytes)} stored`]),
    ...(itemBytes === undefined ? [] : [`mean item size ${bytesText(itemBytes)} (--item-bytes)`]),
    ...(table.tableClass === undefined ? [] : ["Standard-IA table class"]),
    ...(pitrRegions === undefined
      ? []
      : [`point-in-time recovery${regions ? ` in ${countOf(pitrRegions, "Region")}` : ""}`]),
    ...(stream === undefined ? [] : [`stream with ${stream.replaceAll("-", " ")}`]),
    ...(table.kinesis ? ["Kinesis destination"] : []),
    ...(expiry === undefined ? [] : [`TTL attribute ${expiry}`]),
    ...(regions === undefined
      ? []
      : [`${strong ? "strongly consistent " : ""}global table in ${regions.join(", ")}`]),
    ...(strong?.witness === undefined ? [] : [`witness in ${strong.witness}`]),
  ];
  return [
    facts.join("; "),
    ...indexes.map((index) => formatIndex({ partitionKey: table.partitionKey, ...index })),
    ...(table.hasOwnConsumers ? [] : listNamedConsumers(table).map(formatConsumer)),
    ...(table.updates ?? []).map(formatUpdate),
    ...notes,
  ];
}

/** Lists the flags whose values `formatTableLines` states. */
export function listStatedFlags(table: DescribedTable): readonly string[] {
  const statesCoverage = table.indexes.every(({ coverage }) => coverage !== undefined);
  return [
    ...(averageItemBytes(table) === undefined ? [] : ["--item-bytes"]),
    ...(statesCoverage ? ["--index-coverage"] : []),
    ...(table.noteDetails ?? []).flatMap(({ flags }) => flags ?? []),
  ];
}

/** A number of units already shows that the capacity is provisioned. */
const formatUnits = (capacity: DescribedCapacity): string =>
  formatCapacity(capacity).replace(/^provisioned, (?=\d)/, "");

function formatUpdate({
  at,
  index,
  disabled,
  ...update
}: NonNullable<DeployedTable["updates"]>[number]) {
  const capacity =
    "onDemand" in update
      ? { mode: "on-demand" as const }
      : { mode: "provisioned" as const, ...update };
  return `Requested at ${formatDuration(at)} for ${index === undefined ? "the table" : `GSI ${index}`}: ${formatCapacity(capacity)}${disabled ? " (disabled)" : ""}.`;
}

function formatConsumer(consumer: DescribedConsumer): string {
  const { name, via, batch = defaultBatchSize, window, parallel, only, retries, maxAge } = consumer;
  const settings = [
    `batch=${batch}`,
    window && `window=${formatDuration(window)}`,
    parallel && `parallel=${parallel}`,
    only && `only=${only}`,
    retries !== undefined && `retries=${retries}`,
    consumer.bisect && "bisect",
    consumer.partial && "partial",
    maxAge && `max-age=${formatDuration(maxAge)}`,
    consumer.timeout && `timeout=${formatDuration(consumer.timeout)}`,
  ];
  return `Consumer ${name}${via ? `, behind ${routeLabels[via]}` : ""}: ${settings.filter(Boolean).join(",")}`;
}

function formatIndex(index: DeployedIndex): string {
  const { name, kind, projection, capacity, bytes, coverage } = index;
  const size = bytes ? `; ${bytesText(bytes)} stored` : "";
  const sparse =
    coverage === undefined
      ? ""
      : `; holds ${plainText(coverage * 100)} % of items (--index-coverage)`;
  const projected =
    typeof projection === "string" ? projection.replace("-", " ") : projection.join(", ");
  const units = capacity === undefined ? "" : `; ${formatUnits(capacity)}`;
  const added =
    index.addedAt === undefined
      ? ""
      : `, added at ${formatDuration(index.addedAt)}${index.disabled ? " (disabled)" : ""}`;
  return `${kind === "global" ? "GSI" : "LSI"} ${name}${added}: key ${formatKeys(index)}; projection ${projected || "keys only"}${units}${size}${sparse}`;
}

const formatKeys = ({
  partitionKey,
  sortKey,
}: Pick<DescribedIndex, "partitionKey" | "sortKey">): string =>
  [partitionKey ?? "the table's partition key", sortKey]
    .filter((key) => key !== undefined)
    .join(", ");
