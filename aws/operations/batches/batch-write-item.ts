import type { Done } from "../../../sim/parts/requests/operation.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { invalid } from "../api-error.ts";
import type { Handler } from "../context.ts";
import { consumedByTableField, isCapacityRequested } from "../items/capacity.ts";
import { type ItemLocation, locateItem, locateKey } from "../items/keys.ts";
import { readItemToPut } from "../items/put-item.ts";
import { describeCollectionMetrics, groupByTable } from "../items/single-write.ts";
import { consumedByWrite, toWriteResult } from "../items/write-capacity.ts";
import type { RegionRequest } from "../region-request.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { resolveTableName } from "../table-arn.ts";
import { requireUsableTable } from "../tables/status.ts";
import type { Table } from "../tables/table.ts";
import { checkDistinct, sendBatch } from "./batch.ts";

type WriteRequest = NonNullable<ApiRequest<"BatchWriteItem">["RequestItems"]>[string][number];

const maxWrites = 25;

/** One put or delete. For a delete, `item` is the key. */
interface Write {
  /** The table's name or ARN. */
  readonly name: string;
  /** The request as the client sent it. */
  readonly sent: WriteRequest;
  readonly item: Document;
  readonly isPut: boolean;
}

interface LocatedWrite extends Write {
  readonly table: Table;
  readonly location: ItemLocation;
}

export const batchWriteItem: Handler<"BatchWriteItem"> = async (request, context) => {
  const { RequestItems: tables = {} } = request;
  const writes = Object.entries(tables).flatMap(([name, sent]) =>
    sent.map((one) => parseWrite(name, one)),
  );
  if (writes.length === 0)
    throw invalid("The requestItems parameter is required for BatchWriteItem");
  if (writes.length > maxWrites) {
    throw invalid("Too many items requested for the BatchWriteItem call");
  }
  const now = context.region.now();
  const located = writes.map((write): LocatedWrite => {
    const table = requireUsableTable(
      context.account,
      resolveTableName(context.account, write.name),
      now,
    );
    const location = write.isPut ? locateItem(table, write.item) : locateKey(table, write.item);
    return { ...write, table, location };
  });
  checkDistinct(located.map(({ location }) => location));
  const results = await sendBatch(context, located.map(toRegionRequest));
  const unprocessed = located.filter((_, index) => results[index] === undefined);
  const processed = located.filter((_, index) => results[index] !== undefined);
  return {
    UnprocessedItems: groupByTable(unprocessed, ({ sent }) => toWriteRequest(sent)),
    ...describeCollectionMetrics(request, processed),
    ...describeCapacity(request, located, results),
  };
};

/** The request as the client sent it, so that the client can send it again. */
const toWriteRequest = ({ PutRequest, DeleteRequest }: WriteRequest): object =>
  PutRequest === undefined
    ? { DeleteRequest: { Key: DeleteRequest!.Key.json } }
    : { PutRequest: { Item: PutRequest.Item.json } };

function parseWrite(name: string, sent: WriteRequest): Write {
  const { PutRequest: put, DeleteRequest: deletion } = sent;
  if ((put === undefined) === (deletion === undefined)) {
    throw invalid(
      "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
    );
  }
  if (put !== undefined) return { name, sent, item: readItemToPut(put.Item), isPut: true };
  return { name, sent, item: deletion!.Key.read(), isPut: false };
}

function toRegionRequest({ item, isPut, location }: LocatedWrite): RegionRequest {
  const write = isPut ? ({ kind: "put", item } as const) : ({ kind: "delete" } as const);
  const bytes = isPut ? documentSize(item) : 0;
  return { kind: "change-document", ...location, change: { write }, bytes };
}

function describeCapacity(
  { ReturnConsumedCapacity: detail }: ApiRequest<"BatchWriteItem">,
  writes: readonly LocatedWrite[],
  results: readonly (Done | undefined)[],
): object {
  if (!isCapacityRequested(detail)) return {};
  const costs = writes.map(({ name, table, location }, index) => {
    const done = results[index];
    return [
      name,
      done ? consumedByWrite(table, toWriteResult(location, done)) : { table: 0 },
    ] as const;
  });
  return consumedByTableField(detail, costs);
}
