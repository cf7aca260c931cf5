/** Lambda's event filter (Lambda developer guide, with DynamoDB). */

import type { StreamRecord } from "../messages.ts";
import type { ConsumerSpec } from "./spec.ts";
import type { ConsumerState } from "./state.ts";

/**
 * Returns the records that match the consumer's event filter, `spec.only`. The filter is an event
 * type, or "expired" for items that TTL deleted.
 */
export const applyEventFilter = (
  { setup: { spec } }: ConsumerState,
  records: readonly StreamRecord[],
): readonly StreamRecord[] =>
  spec.only === undefined ? records : records.filter(createFilter(spec.only));

const createFilter =
  (only: NonNullable<ConsumerSpec["only"]>) =>
  ({ event, byService: isTtlDelete }: StreamRecord): boolean =>
    only === "expired" ? isTtlDelete === true : only.includes(event.toLowerCase());
