import type { Value } from "../../../parts/requests/condition.ts";
import type { SortKey } from "../../../parts/requests/operation.ts";

/** The keys and projected value of an index entry, without its B-tree key. */
export interface ProjectedEntry {
  /** The partition key of a GSI. Undefined for an LSI, which uses the item's partition key. */
  readonly partition: SortKey | undefined;
  readonly sort: SortKey | undefined;
  readonly value: Value;
  readonly bytes: number;
}
