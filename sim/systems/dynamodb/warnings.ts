/**
 * Warnings about tables that DynamoDB would reject or that AWS advises against. The simulator still
 * runs them as specified.
 */

import { formatDuration } from "../../parts/text/duration-text.ts";
import type { Config } from "./config.ts";
import type { measuredIndexDelays } from "./index-propagation/settings.ts";
import type { ConsumerSpec } from "./streams/consumer/spec.ts";
import { isGlobal, type TableSpec } from "./tables.ts";

/** A GSI must have its table's capacity mode (API reference, GlobalSecondaryIndex). */
export const listIndexModeWarnings = (tables: readonly TableSpec[]): readonly string[] =>
  tables.flatMap(({ name: table, capacity: { mode }, indexes = [] }) =>
    indexes.filter(isGlobal).flatMap(({ name, capacity }) => {
      if ((capacity?.mode ?? "on-demand") === mode) return [];
      const mismatch =
        mode === "on-demand"
          ? "this GSI is provisioned while its table is on-demand"
          : "its table is provisioned while this GSI is on-demand";
      return [
        `DynamoDB would reject index ${name} of table ${table}: a GSI must use its table's capacity mode, but ${mismatch}.`,
      ];
    }),
  );

/** The maximum number of indexes per table (developer guide, ServiceQuotas). */
const maxIndexes = { global: 20, local: 5 } as const;

export const listIndexQuotaWarnings = (tables: readonly TableSpec[]): readonly string[] =>
  tables.flatMap(({ name, indexes = [] }) =>
    (["global", "local"] as const).flatMap((kind) => {
      const count = indexes.filter((index) => isGlobal(index) === (kind === "global")).length;
      if (count <= maxIndexes[kind]) return [];
      return [
        `DynamoDB would reject table ${name}: a table can have at most ${maxIndexes[kind]} ${kind} secondary indexes, but this one has ${count}.`,
      ];
    }),
  );

/**
 * Replication also reads a global table's stream, so the developer guide (ServiceQuotas) recommends
 * at most one other reader.
 */
export const listStreamReaderWarnings = (
  tables: readonly TableSpec[],
  consumers: readonly ConsumerSpec[],
): readonly string[] =>
  tables.flatMap(({ name, replica }) => {
    const readers = consumers.filter(({ table }) => table === name).map((reader) => reader.name);
    if (replica === undefined || readers.length < 2) return [];
    return [
      `DynamoDB may throttle ${readers.join(", ")}: AWS recommends at most one reader for a global table's stream, but ${name} has ${readers.length}.`,
    ];
  });

/** Warns if the p50, p99 and maximum of the GSI delay are out of order. */
export function listIndexDelayWarnings(config: Config): readonly string[] {
  const describe = (name: keyof typeof measuredIndexDelays) =>
    `${name} (${formatDuration(config[name])})`;
  const pairs = [
    ["gsiDelay", "gsiDelayP99"],
    ["gsiDelayP99", "gsiMaxDelay"],
  ] as const;
  return pairs
    .filter(([lower, higher]) => config[lower] > config[higher])
    .map(
      ([lower, higher]) =>
        `${describe(lower)} exceeds ${describe(higher)}, so GSI lag exceeds ${higher} too. Raise ${higher}.`,
    );
}
