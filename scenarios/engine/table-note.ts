/** Notes about the parts of a table definition that were ignored or assumed. */

/** Most settings are named after their flag. "structure" covers the indexes and replicas. */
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
  "ttl",
] as const;

export type TableSetting = (typeof tableSettings)[number];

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
}

export const formatTableNote = ({ text, flags }: TableNote): string =>
  flags === undefined ? text : `${text.slice(0, -1)} (${flags}).`;
