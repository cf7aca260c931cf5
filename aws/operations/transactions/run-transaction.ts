/** Runs the transactions of both the classic operations and PartiQL. */

import {
  replayedActionUnits,
  transactReadUnits,
  transactWriteUnits,
} from "../../../sim/parts/items/capacity-units.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Done } from "../../../sim/parts/requests/operation.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import type {
  Condition,
  NewValue,
  Operand,
} from "../../../sim/systems/dynamodb/documents/expression.ts";
import { documentSize, valueSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { maxBytesPerTransaction } from "../../../sim/systems/dynamodb/transactions/write-transaction.ts";
import { invalid } from "../api-error.ts";
import type { Context } from "../context.ts";
import {
  type CapacityDetail,
  consumedByTableField,
  isCapacityRequested,
} from "../items/capacity.ts";
import { parseStoredItem } from "../items/document-text.ts";
import type { ItemLocation } from "../items/keys.ts";
import { consumedByWrite, toWriteResult } from "../items/write-capacity.ts";
import { toApiError } from "../response-errors.ts";
import { transactionCanceledError } from "./cancellation.ts";
import type { LocatedChange, TransactionAction } from "./transaction-action.ts";

interface TransactionOptions {
  readonly ClientRequestToken?: string;
  readonly ReturnConsumedCapacity?: CapacityDetail;
}

/** Returns the `ConsumedCapacity` field of the response. */
export async function runWriteTransaction(
  { region, account }: Context,
  actions: readonly TransactionAction[],
  { ClientRequestToken: token, ReturnConsumedCapacity: detail }: TransactionOptions,
): Promise<object> {
  checkItemsDiffer(actions.map(({ location }) => location));
  const size = actions.reduce((sum, action) => sum + computePayloadSize(action), 0);
  if (size > maxBytesPerTransaction)
    throw invalid(`Transaction payload size cannot exceed 4MB. Payload Size: ${size}`);
  const response = await region.send({
    kind: "transact-write",
    key: "",
    actions: actions.map(({ location, change, item }) => ({
      kind: "change-document",
      ...location,
      change,
      bytes: documentSize(item),
    })),
    ...(token === undefined
      ? {}
      : { token: account.separatesRegions ? `${token}@${account.region}` : token }),
  });
  if (response.kind === "done") return describeWriteCapacity(detail, actions, response);
  if (response.kind === "failed" || response.reasons === undefined) throw toApiError(response);
  const { reasons, details = [] } = response;
  throw transactionCanceledError(
    reasons.map((code, index) => {
      const { returnsOldItem, isInsert } = actions[index]!;
      const item = returnsOldItem ? parseStoredItem(details[index]?.found) : undefined;
      return code === "ConditionalCheckFailed" && isInsert === true
        ? { code: "DuplicateItem", message: "Duplicate primary key exists in table", item }
        : { code, message: details[index]?.message, item };
    }),
  );
}

/** Returns the items in request order, and the `ConsumedCapacity` field of the response. */
export async function runReadTransaction(
  { region }: Context,
  reads: readonly { readonly name: string; readonly location: ItemLocation }[],
  { ReturnConsumedCapacity: detail }: TransactionOptions,
): Promise<{ readonly items: readonly (Document | undefined)[]; readonly capacity: object }> {
  const locations = reads.map(({ location }) => location);
  checkItemsDiffer(locations);
  const response = await region.send({ kind: "transact-get", key: "", items: locations });
  if (response.kind === "rejected") {
    if (response.reasons)
      throw transactionCanceledError(response.reasons.map((code) => ({ code })));
    if (response.reason === "transaction-too-large") {
      throw invalid("Collection of items to read exceeds the maximum allowed size of 4 MB");
    }
  }
  if (response.kind !== "done") throw toApiError(response);
  const items = reads.map((_, index) => parseStoredItem(response.parts?.[index]?.value));
  const costs = reads.map(
    ({ name }, index) =>
      [name, { table: transactReadUnits(documentSize(items[index] ?? {})) }] as const,
  );
  return { items, capacity: consumedByTableField(detail, costs, "ReadCapacityUnits") };
}

function checkItemsDiffer(locations: readonly ItemLocation[]): void {
  if (new Set(locations.map(itemName)).size === locations.length) return;
  throw invalid("Transaction request cannot include multiple operations on one item");
}

// Attributes the capacity of a write transaction to its tables and indexes.

/** Each action costs a multiple of this many units. */
const unitsPerStep = 2;

/**
 * The Region reports the total, which is split by the size of each item before and after its
 * action. The split is an estimate only if those items are no longer known, as after a recovery.
 */
function describeWriteCapacity(
  detail: CapacityDetail,
  actions: readonly TransactionAction[],
  { parts = [], units = 0, localIndexUnits = 0, replayed }: Done,
): object {
  if (!isCapacityRequested(detail)) return {};
  const weights = actions.map(({ item }, index) => {
    const { before, value } = parts[index] ?? {};
    return (replayed ? replayedActionUnits : transactWriteUnits)(
      getSize(before),
      Math.max(getSize(value), documentSize(item)),
    );
  });
  // Every action costs at least one step, so only the units above that are split.
  const extraSteps = (units - localIndexUnits) / unitsPerStep - actions.length;
  const extraWeights = weights.map((weight) => weight - unitsPerStep);
  const shares = apportion(extraSteps, extraWeights.some(Boolean) ? extraWeights : weights);
  const costs = actions.map(({ name, table, location, change }, index) => {
    const part = replayed || change.write.kind === "check" ? undefined : parts[index];
    const indexes = part && consumedByWrite(table, toWriteResult(location, part));
    return [name, { ...indexes, table: unitsPerStep * (1 + shares[index]!) }] as const;
  });
  return consumedByTableField(detail, costs, replayed ? "ReadCapacityUnits" : "WriteCapacityUnits");
}

const getSize = (value: Value | undefined): number => documentSize(parseStoredItem(value) ?? {});

/** Splits `total` in proportion to the weights, into whole shares that add up to it. */
function apportion(total: number, weights: readonly number[]): readonly number[] {
  const sum = weights.reduce((all, weight) => all + weight, 0);
  let before = 0;
  return weights.map((weight) => {
    const start = Math.round((total * before) / sum);
    before += weight;
    return Math.round((total * before) / sum) - start;
  });
}

// The 4 MB limit of a write transaction applies to the request, and not to the stored items (as
// measured on the service by the dynamoxy project, 2026-10).

/** Returns a lower bound: DynamoDB also counts the names and operators in expressions. */
function computePayloadSize({ item, change: { condition, write } }: LocatedChange): number {
  const operands = (write.kind === "update" ? write.actions : []).flatMap((action): Node[] => {
    if (action.kind === "remove") return [];
    return [action.kind === "set" ? action.value : { kind: "value", value: action.value }];
  });
  return documentSize(item) + sumValueSizes(condition ? [condition, ...operands] : operands);
}

type Node = Condition | Operand | NewValue;

const sumValueSizes = (nodes: readonly Node[]): number =>
  nodes.reduce(
    (sum, node) =>
      sum + (node.kind === "value" ? valueSize(node.value) : sumValueSizes(listChildren(node))),
    0,
  );

function listChildren(node: Node): readonly Node[] {
  if ("left" in node) return [node.left, node.right];
  if ("conditions" in node) return node.conditions;
  if ("condition" in node) return [node.condition];
  if ("otherwise" in node) return [node.otherwise];
  if ("among" in node) return [node.operand, ...node.among];
  if ("low" in node) return [node.operand, node.low, node.high];
  if ("part" in node) return [node.operand, node.part];
  return [];
}
