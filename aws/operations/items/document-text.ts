/** Parses an item from the JSON text that replicas store. */

import type { Value } from "../../../sim/parts/requests/condition.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";

export const parseStoredItem = (value: Value | undefined): Document | undefined =>
  value === undefined ? undefined : (JSON.parse(String(value)) as Document);
