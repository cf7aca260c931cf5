/**
 * Faults in the work that DynamoDB does behind the API: streams, TTL and splits. The SDK retries
 * none of them, so a call can have them in addition to another fault.
 */

import { ms } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/text/counted.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";

export type BackgroundEffect =
  /** The open shards close before the call's records are written. */
  | { readonly kind: "close-shards" }
  /** The partition of the call's item splits just after that item, before the call is executed. */
  | { readonly kind: "split-partition" }
  /** For the whole run, each table starts with all of its items in one partition and one shard. */
  | { readonly kind: "share-partition" }
  /** From this call on, an item is deleted once it has been expired and unchanged for `afterMs`. */
  | { readonly kind: "delete-expired"; readonly afterMs: number }
  /** From this call on, the stream records of a transaction are written in reverse order. */
  | { readonly kind: "reorder-records" }
  /** From this call on, the first records that GetRecords reaches lie behind `count` empty pages. */
  | { readonly kind: "empty-pages"; readonly count: number }
  /** From this call on, the first GetRecords finds its iterator expired. No time passes. */
  | { readonly kind: "expire-iterator" }
  /** From this call on, the first Lambda event that could have more records has `maxRecords`. */
  | { readonly kind: "short-event"; readonly maxRecords: number }
  /** From this call on, a page of ListStreams or DescribeStream has one stream or shard. */
  | { readonly kind: "short-listings" }
  /** From this call on, DescribeStream returns the shards of a page in reverse order. */
  | { readonly kind: "reorder-shards" };

const kinds: Readonly<Record<BackgroundEffect["kind"], true>> = {
  "close-shards": true,
  "split-partition": true,
  "share-partition": true,
  "delete-expired": true,
  "reorder-records": true,
  "empty-pages": true,
  "expire-iterator": true,
  "short-event": true,
  "short-listings": true,
  "reorder-shards": true,
};

export const isBackgroundEffect = <Fault extends { readonly kind: string }>(
  fault: Fault,
): fault is Extract<Fault, BackgroundEffect> => Object.hasOwn(kinds, fault.kind);

export function describeBackgroundEffect(effect: BackgroundEffect): string {
  switch (effect.kind) {
    case "close-shards":
      return "the stream's open shards closed, and later records went to their children";
    case "split-partition":
      return "a partition split before the call";
    case "share-partition":
      return "all keys were in one partition, so one event could have records of different items";
    case "delete-expired": {
      const delay = formatDuration(ms(effect.afterMs));
      return `from this call on, TTL deleted items ${effect.afterMs === 0 ? "as soon as" : `${delay} after`} they expired`;
    }
    case "reorder-records":
      return "from this call on, the stream records of a transaction were written in reverse order";
    case "empty-pages":
      return `from this call on, GetRecords returned ${counted(effect.count, "empty page")} before it reached the next records`;
    case "expire-iterator":
      return "the shard iterator had expired, as it does if its reader stalls for 15 minutes";
    case "short-event":
      return `from this call on, one event ended after ${counted(effect.maxRecords, "record")}`;
    case "short-listings":
      return "from this call on, each page of streams or shards had only one entry";
    case "reorder-shards":
      return "from this call on, DescribeStream listed children before their parents";
  }
}
