/** The rules for the values of index key attributes, which writes and backfills share. */

import { keyLimits } from "../../../parts/items/item-size.ts";
import type { Document } from "./document.ts";
import { valueSize } from "./item-size.ts";
import { getAttribute } from "./path.ts";
import { getValueType } from "./value-comparison.ts";

type KeyAttributes = readonly { readonly name: string; readonly type: string }[];

export interface IndexKeyViolation {
  readonly kind: "type" | "empty" | "size";
  readonly putMessage: string;
  readonly updateMessage: string;
}

const invalid = "One or more parameter values were invalid: ";
const notValid = "One or more parameter values are not valid. ";

/**
 * Checks the index key attributes that an item has. A size limit applies to the sum of the
 * attributes of a multi-attribute key.
 */
export function findIndexKeyViolation(
  index: string,
  keys: { readonly partition: KeyAttributes; readonly sort: KeyAttributes },
  item: Document,
): IndexKeyViolation | undefined {
  for (const role of ["partition", "sort"] as const) {
    let bytes = 0;
    for (const { name, type } of keys[role]) {
      const value = getAttribute(item, name);
      if (value === undefined) continue;
      if (!(type in value)) {
        const message = `${invalid}Type mismatch for Index Key ${name} Expected: ${type} Actual: ${getValueType(value)} IndexName: ${index}`;
        return { kind: "type", putMessage: message, updateMessage: message };
      }
      const size = valueSize(value);
      if (size === 0) {
        const rule = `The AttributeValue for a key attribute cannot contain an empty ${type === "S" ? "string" : "binary"} value.`;
        return {
          kind: "empty",
          putMessage: `${notValid}A value specified for a secondary index key is not supported. ${rule} IndexName: ${index}, IndexKey: ${name}`,
          updateMessage: `${notValid}The update expression attempted to update a secondary index key to a value that is not supported. ${rule}`,
        };
      }
      bytes += size;
      if (bytes <= keyLimits[role]) continue;
      const message = `${invalid}Size limit exceeded for Index Key ${name} Actual Size: ${bytes} bytes Max Size: ${keyLimits[role]} bytes IndexName: ${index}`;
      return { kind: "size", putMessage: message, updateMessage: message };
    }
  }
  return undefined;
}
