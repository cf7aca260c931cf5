/** Reverses the orders that DynamoDB does not promise. */

import { asObject, asObjectArray, isObject } from "../../scenarios/inputs/parsing.ts";
import type { PageItem } from "../../sim/parts/requests/operation.ts";
import type { ApiResponse } from "../operations/call.ts";
import type { RegionWrapper } from "../operations/context.ts";
import type { ResponseOrder } from "./call-fault.ts";

/** Reverses a list if the faults select its order. */
export type Reverse = <Each>(order: ResponseOrder, list: readonly Each[]) => readonly Each[];

/** @param onReverse called for each list that changes */
export const createReverse =
  (orders: readonly ResponseOrder[], onReverse: (order: ResponseOrder) => void): Reverse =>
  (order, list) => {
    if (list.length < 2 || !orders.includes(order)) return list;
    onReverse(order);
    return list.toReversed();
  };

const mapValues = (object: unknown, change: (value: unknown, name: string) => unknown): object =>
  Object.fromEntries(
    Object.entries(asObject(object)).map(([name, value]) => [name, change(value, name)]),
  );

const itemFields = /^(Items?|Attributes|Keys?|LastEvaluatedKey|NewImage|OldImage)$/;
const metadataLists =
  /^(AttributeDefinitions|(Global|Local)SecondaryIndexes|NonKeyAttributes|Tags)$/;
/** The other operations return `ConsumedCapacity` in the order of the request. */
const unorderedCapacity = ["BatchGetItem", "BatchWriteItem", "TransactGetItems"];

export function reorderResponse(
  operation: string,
  response: ApiResponse,
  reverse: Reverse,
): ApiResponse {
  const visitItem = (item: unknown): object =>
    Object.fromEntries(reverse("attributes", Object.entries(mapValues(item, visitAttribute))));
  const visitAttribute = (attribute: unknown): object =>
    mapValues(attribute, (value, type) => {
      if (type === "M") return visitItem(value);
      if (!Array.isArray(value)) return value;
      return type === "L" ? value.map(visitAttribute) : reverse("sets", value);
    });
  const visitTableEntries = (entries: unknown): unknown =>
    Array.isArray(entries)
      ? reverse("batch-items", entries.map(visit))
      : mapValues(entries, (value, name) =>
          name === "Keys" ? reverse("batch-items", asObjectArray(value).map(visitItem)) : value,
        );
  const visitField = (value: unknown, name: string): unknown => {
    if (typeof value !== "object" || value === null || name === "ItemCollectionMetrics")
      return value;
    if (itemFields.test(name))
      return Array.isArray(value) ? value.map(visitItem) : visitItem(value);
    if (name.startsWith("Unprocessed")) return mapValues(value, visitTableEntries);
    if (name === "Responses" && operation === "BatchGetItem")
      return mapValues(value, (Keys) => asObject(visitTableEntries({ Keys })).Keys);
    if (name === "ConsumedCapacity")
      return unorderedCapacity.includes(operation)
        ? reverse("metadata", asObjectArray(value))
        : value;
    return metadataLists.test(name) && Array.isArray(value)
      ? reverse("metadata", value.map(visit))
      : visit(value);
  };
  const visit = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(visit);
    return isObject(value) ? mapValues(value, visitField) : value;
  };
  return { ...response, body: mapValues(response.body, visitField) };
}

/**
 * Reorders a result that fits in one page. Other pages stay as they are, because a start key refers
 * to the stored order. The items of one partition key always remain sorted by their sort key.
 */
export const reorderPages =
  (reverse: Reverse): RegionWrapper =>
  (region) => ({
    ...region,
    async send(request) {
      const response = await region.send(request);
      if (request.kind !== "query" && request.kind !== "scan") return response;
      if (response.kind !== "done" || response.page === undefined) return response;
      const { page } = response;
      if (request.startAfter !== undefined || page.last !== undefined) return response;
      const partitions = groupAdjacent(page.items, ({ key }) => key);
      const items = reverse("scan-items", partitions)
        .flatMap((partition) => groupAdjacent(partition, ({ sort }) => JSON.stringify([sort])))
        .flatMap((ties) => reverse("equal-index-keys", ties));
      return { ...response, page: { ...page, items } };
    },
  });

function groupAdjacent(
  items: readonly PageItem[],
  toKey: (item: PageItem) => string,
): readonly (readonly PageItem[])[] {
  const groups: PageItem[][] = [];
  for (const item of items) {
    const group = groups.at(-1);
    if (group !== undefined && toKey(group[0]!) === toKey(item)) group.push(item);
    else groups.push([item]);
  }
  return groups;
}
