/**
 * An attribute value or item from a request. Its JSON is parsed immediately, because AWS reports
 * type errors first. Content errors are deferred until the operation reads the value.
 */

import type { AttributeValue, Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { readDocument, readValue } from "../../../sim/systems/dynamodb/documents/read-value.ts";
import { ValidationError } from "../../../sim/systems/dynamodb/documents/validation-error.ts";

export interface DeferredValue<Value> {
  readonly json: unknown;
  /** Returns the value, or throws its validation error. */
  read(): Value;
}

export const deferValue = (json: unknown): DeferredValue<AttributeValue> => defer(json, readValue);
export const deferItem = (json: unknown): DeferredValue<Document> => defer(json, readDocument);

function defer<Value>(json: unknown, reader: (json: unknown) => Value): DeferredValue<Value> {
  try {
    const value = reader(json);
    return { json, read: () => value };
  } catch (error) {
    if (!(error instanceof ValidationError)) throw error;
    const read = (): never => {
      throw error;
    };
    return { json, read };
  }
}
