/** Notes about the parts of a table definition that were ignored or assumed. */

/**
 * "consumer" is a setting of a simulated consumer, and "readers" a reader that is not simulated.
 * "concurrency" and "shards" are the reserved concurrency and the Kinesis shard count of a consumer.
 */
export const consumerSettings = ["consumer", "readers", "concurrency", "shards"] as const;

/** The options of a consumer that a table file can leave unresolved. */
export const consumerOptions = [
  "batch",
  "window",
  "parallel",
  "retries",
  "maxAge",
  "timeout",
  "only",
] as const;

export type ConsumerOption = (typeof consumerOptions)[number];

/**
 * Most settings are named after their flag. "structure" covers the indexes and replicas, and
 * "region" is whether the table's own Region is also listed as a replica.
 */
export const tableSettings = [
  "structure",
  "mode",
  "projection",
  "wcu",
  "rcu",
  "max-wcu",
  "max-rcu",
  "warm-wcu",
  "warm-rcu",
  "index-wcu",
  "index-rcu",
  "index-max-wcu",
  "index-max-rcu",
  "index-warm-wcu",
  "index-warm-rcu",
  "table-class",
  "pitr",
  "stream",
  ...consumerSettings,
  "ttl",
  "stored",
  "region",
] as const;

export type TableSetting = (typeof tableSettings)[number];

/**
 * The cases in which a missing capacity can change which requests are served:
 * - "throttled": the lowest possible capacity is simulated, and it throttles requests.
 * - "scaled-in": the same, but only after the simulated capacity has decreased.
 * - "all-regions": the capacity is that of a replica, and clients use every Region.
 */
export const capacityConditions = ["throttled", "scaled-in", "all-regions"] as const;

export interface TableNote {
  readonly kind: "ignored" | "not-billed" | "assumed";
  /** The field, resource, variable or file that the note is about. */
  readonly subject: string;
  /** Capacity settings may have been left out, so `plan` and `advise` print a warning. */
  readonly affectsAnswer: boolean;
  /** A complete sentence. */
  readonly text: string;
  /** The flags of `run` and `plan` that override the definition, such as "--wcu, --rcu". */
  readonly flags?: string;
  /** A value that the file does not resolve. The answers that it could change are unknown. */
  readonly missing?: string;
  /** The settings that depend on the `missing` value. Defaults to "structure". */
  readonly decides?: readonly TableSetting[];
  /** The GSIs whose capacity depends on the `missing` value. Defaults to all. */
  readonly indexes?: readonly string[];
  /** Unless this condition holds, the `missing` capacity can change only the cost. */
  readonly condition?: (typeof capacityConditions)[number];
  /** With the condition "throttled", the highest capacity that is possible. */
  readonly maxUnits?: number;
  /** The option that supplies the `missing` value of the consumer that `subject` names. */
  readonly option?: ConsumerOption;
  /** The value of "concurrency" or "shards", if the file resolves it. */
  readonly limit?: number;
}

/** @param index the name of a GSI, or undefined for the table itself */
export const getCapacitySetting = (kind: "read" | "write", index: unknown): TableSetting =>
  `${index === undefined ? "" : "index-"}${kind === "read" ? "rcu" : "wcu"}`;

export const formatTableNote = ({ text, flags }: TableNote): string =>
  flags === undefined ? text : `${text.slice(0, -1)} (${flags}).`;
