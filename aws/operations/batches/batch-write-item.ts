import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { invalid } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { type Consumed, describeConsumed, together } from "../items/capacity.ts";
import { type Place, placeOfItem, placeOfKey } from "../items/keys.ts";
import { itemToPut } from "../items/put-item.ts";
import { consumedByWrite, type Left } from "../items/write-capacity.ts";
import { collectionOf } from "../items/writing.ts";
import type { Asked } from "../shapes/requests.ts";
import { tableInUse } from "../tables/status.ts";
import type { Table } from "../tables/table.ts";
import { checkDistinct, mayBeTriedAgain } from "./batch.ts";

type Sent = NonNullable<Asked<"BatchWriteItem">["RequestItems"]>[string][number];

const mostWrites = 25;

/** One item put, or one key deleted. */
interface Write {
  readonly name: string;
  readonly sent: Sent;
  readonly item: Document;
  readonly isPut: boolean;
}

interface Placed extends Write {
  readonly table: Table;
  readonly place: Place;
}

export const batchWriteItem: Handler<"BatchWriteItem"> = async (request, context) => {
  const { RequestItems: tables = {} } = request;
  const writes = Object.entries(tables).flatMap(([name, sent]) =>
    sent.map((one) => writeOf(name, one)),
  );
  if (writes.length === 0)
    throw invalid("The requestItems parameter is required for BatchWriteItem");
  if (writes.length > mostWrites) {
    throw invalid("Too many items requested for the BatchWriteItem call");
  }
  const now = context.region.now();
  const placed = writes.map((write): Placed => {
    const table = tableInUse(context.account, write.name, now);
    const place = write.isPut ? placeOfItem(table, write.item) : placeOfKey(table, write.item);
    return { ...write, table, place };
  });
  checkDistinct(placed.map(({ place }) => place));
  const done = await Promise.all(placed.map((write) => send(context, write)));
  if (done.every((one) => one instanceof Error)) throw done[0];
  const left = placed.filter((_, index) => done[index] instanceof Error);
  return {
    UnprocessedItems: byTable(left, ({ sent }) => toWriteRequest(sent)),
    ...collections(request, placed),
    ...capacity(request, placed, done),
  };
};

/** The request as the client sent it, so that the client can send it again. */
const toWriteRequest = ({ PutRequest, DeleteRequest }: Sent): object =>
  PutRequest === undefined
    ? { DeleteRequest: { Key: DeleteRequest!.Key.json } }
    : { PutRequest: { Item: PutRequest.Item.json } };

function writeOf(name: string, sent: Sent): Write {
  const { PutRequest: put, DeleteRequest: gone } = sent;
  if ((put === undefined) === (gone === undefined)) {
    throw invalid(
      "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
    );
  }
  if (put !== undefined) return { name, sent, item: itemToPut(put.Item), isPut: true };
  return { name, sent, item: gone!.Key.read(), isPut: false };
}

/** What it found and left, or why it may be tried again. */
async function send({ region }: Context, { item, isPut, place }: Placed): Promise<Left | Error> {
  const write = isPut ? ({ kind: "put", item } as const) : ({ kind: "delete" } as const);
  const bytes = isPut ? documentSize(item) : 0;
  const answer = await region.ask({ kind: "change-document", ...place, change: { write }, bytes });
  if (answer.kind !== "done") return mayBeTriedAgain(answer);
  const { value: after, before, units = 0 } = answer;
  return { place, before, after, units };
}

function byTable<Value>(writes: readonly Placed[], value: (write: Placed) => Value): object {
  const names = [...new Set(writes.map(({ name }) => name))];
  return Object.fromEntries(
    names.map((name) => [name, writes.filter((write) => write.name === name).map(value)]),
  );
}

function collections(
  { ReturnItemCollectionMetrics: wish }: Asked<"BatchWriteItem">,
  writes: readonly Placed[],
): object {
  const withLocals = writes.filter(({ table }) => table.locals.length > 0);
  if (wish !== "SIZE" || withLocals.length === 0) return {};
  return {
    ItemCollectionMetrics: byTable(withLocals, ({ table, item }) => collectionOf(table, item)),
  };
}

function capacity(
  { ReturnConsumedCapacity: wish }: Asked<"BatchWriteItem">,
  writes: readonly Placed[],
  done: readonly (Left | Error)[],
): object {
  if (wish === undefined || wish === "NONE") return {};
  const byName = new Map<string, Consumed>();
  for (const [index, { name, table }] of writes.entries()) {
    const left = done[index]!;
    const consumed = left instanceof Error ? { table: 0 } : consumedByWrite(table, left);
    byName.set(name, together(byName.get(name), consumed));
  }
  return {
    ConsumedCapacity: [...byName].map(([name, consumed]) => describeConsumed(wish, name, consumed)),
  };
}
