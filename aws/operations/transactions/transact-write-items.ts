import { itemName } from "../../../sim/client/item-key.ts";
import { writeUnits } from "../../../sim/parts/capacity-units.ts";
import type { DocumentChange } from "../../../sim/systems/dynamodb/documents/change.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { invalid } from "../api-error.ts";
import type { Handler } from "../context.ts";
import { checkParameterMix } from "../expressions/parameter-mix.ts";
import { parseRequestExpressions } from "../expressions/request-expressions.ts";
import { parseStoredItem } from "../items/document-text.ts";
import { type ItemLocation, locateItem, locateKey } from "../items/keys.ts";
import { readItemToPut } from "../items/put-item.ts";
import { describeItemCollection } from "../items/single-write.ts";
import { checkActions } from "../items/update-item.ts";
import { toApiError } from "../response-errors.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { requireUsableTable } from "../tables/status.ts";
import type { Table } from "../tables/table.ts";
import { transactionCanceledError, validateEachOrCancel } from "./cancellation.ts";
import { describeTransactionCapacity } from "./capacity.ts";
import { sendWriteTransaction } from "./write-transaction.ts";

type TransactItem = ApiRequest<"TransactWriteItems">["TransactItems"][number];

/** One parsed action of a transaction. */
interface Action {
  /** The table name. */
  readonly name: string;
  readonly change: DocumentChange;
  /** The item or its key. */
  readonly item: Document;
  /** Whether a failed condition returns the existing item (ALL_OLD). */
  readonly showsItem: boolean;
}

interface LocatedAction extends Action {
  readonly table: Table;
  /** The item's location in the simulated Region. */
  readonly place: ItemLocation;
}

export const transactWriteItems: Handler<"TransactWriteItems"> = async (request, context) => {
  const { account, region } = context;
  const actions = request.TransactItems.map(parseAction);
  const now = region.now();
  const tables = actions.map(({ name }) => requireUsableTable(account, name, now));
  const located = validateEachOrCancel(
    actions.map((action, index) => (): LocatedAction => locateAction(action, tables[index]!)),
  );
  checkItemsDiffer(located.map(({ place }) => place));
  const response = await sendWriteTransaction(region, located, request.ClientRequestToken);
  if (response.kind === "rejected" && response.reasons !== undefined) {
    const { reasons, details = [] } = response;
    throw transactionCanceledError(
      reasons.map((code, index) => ({
        code,
        message: details[index]?.message,
        item:
          located[index]?.showsItem === true ? parseStoredItem(details[index]?.found) : undefined,
      })),
    );
  }
  if (response.kind !== "done") throw toApiError(response);
  const costs = located.map(({ name, item }) => ({
    name,
    units: writeUnits(0, documentSize(item)),
  }));
  const kind = response.replayed === true ? "ReadCapacityUnits" : "WriteCapacityUnits";
  return {
    ...describeTransactionCapacity(request.ReturnConsumedCapacity, costs, response, kind),
    ...describeCollectionMetrics(request, located),
  };
};

function parseAction(transactItem: TransactItem): Action {
  const entries = Object.entries(transactItem);
  if (entries.length !== 1) {
    throw invalid("TransactItems can only contain one of Check, Put, Update or Delete");
  }
  const { ConditionCheck: check, Put: put, Update: update, Delete: deletion } = transactItem;
  const action = (check ?? put ?? update ?? deletion)!;
  checkParameterMix(action, {
    expressions: [...(update === undefined ? [] : ["UpdateExpression"]), "ConditionExpression"],
  });
  const item =
    put === undefined ? (check ?? update ?? deletion)!.Key.read() : readItemToPut(put.Item);
  const { condition, update: actions = [] } = parseRequestExpressions(action);
  const write: DocumentChange["write"] =
    put !== undefined
      ? { kind: "put", item }
      : update !== undefined
        ? { kind: "update", key: item, actions }
        : { kind: check === undefined ? "delete" : "check" };
  return {
    name: action.TableName,
    change: { ...(condition && { condition }), write },
    item,
    showsItem: action.ReturnValuesOnConditionCheckFailure === "ALL_OLD",
  };
}

function locateAction(action: Action, table: Table): LocatedAction {
  const { write } = action.change;
  if (write.kind === "put") return { ...action, table, place: locateItem(table, action.item) };
  const place = locateKey(table, action.item);
  if (write.kind === "update") checkActions(table, write.actions);
  return { ...action, table, place };
}

export function checkItemsDiffer(locations: readonly ItemLocation[]): void {
  if (new Set(locations.map(itemName)).size === locations.length) return;
  throw invalid("Transaction request cannot include multiple operations on one item");
}

function describeCollectionMetrics(
  { ReturnItemCollectionMetrics: detail }: ApiRequest<"TransactWriteItems">,
  located: readonly LocatedAction[],
): object {
  const withLsis = located.filter(({ table }) => table.locals.length > 0);
  if (detail !== "SIZE" || withLsis.length === 0) return {};
  const names = [...new Set(withLsis.map(({ name }) => name))];
  return {
    ItemCollectionMetrics: Object.fromEntries(
      names.map((name) => [
        name,
        withLsis
          .filter((one) => one.name === name)
          .map(({ table, item }) => describeItemCollection(table, item)),
      ]),
    ),
  };
}
