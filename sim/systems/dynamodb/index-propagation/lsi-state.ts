import type { OrderedMap } from "../../../parts/ordered-map.ts";
import type { Item } from "../messages/records.ts";

/** A replica's LSI entries and item collection sizes. */
export interface LsiState {
  /** Entries by index name. */
  readonly entries: Map<string, OrderedMap<Item>>;
  /** Total bytes of items and LSI entries, by partition key. */
  readonly collections: Map<string, number>;
}
