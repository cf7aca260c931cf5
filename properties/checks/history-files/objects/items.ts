import type { Operation } from "../../../../sim/client/history.ts";
import { describeOperation, splitIntoKeyHistories } from "../../histories/linearizable.ts";
import { keyValue } from "../../linearizability/models/key-value.ts";
import type { ObjectHistory } from "../object-history.ts";

/**
 * Builds the history of items in Quorate's own tables, with strong reads and conditional or
 * unconditional writes.
 */
export const buildItemHistory = (operations: readonly Operation[]): ObjectHistory<Operation> => ({
  model: keyValue,
  parts: splitIntoKeyHistories(operations),
  wordsOf: describeOperation,
});
