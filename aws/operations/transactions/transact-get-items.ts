import { readUnits } from "../../../sim/parts/capacity-units.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { projectDocument } from "../../../sim/systems/dynamodb/documents/project.ts";
import type { Handler } from "../context.ts";
import { checkParameterMix } from "../expressions/parameter-mix.ts";
import { parseRequestExpressions } from "../expressions/request-expressions.ts";
import { parseStoredItem } from "../items/document-text.ts";
import { locateKey } from "../items/keys.ts";
import { toApiError } from "../response-errors.ts";
import { requireUsableTable } from "../tables/status.ts";
import { transactionCanceledError, validateEachOrCancel } from "./cancellation.ts";
import { describeTransactionCapacity } from "./capacity.ts";
import { checkItemsDiffer } from "./transact-write-items.ts";

export const transactGetItems: Handler<"TransactGetItems"> = async (request, context) => {
  const { account, region } = context;
  const reads = request.TransactItems.map(({ Get: get }) => {
    checkParameterMix(get, { expressions: ["ProjectionExpression"] });
    return {
      name: get.TableName,
      key: get.Key.read(),
      paths: parseRequestExpressions(get).projection,
    };
  });
  const now = region.now();
  const tables = reads.map(({ name }) => requireUsableTable(account, name, now));
  const locations = validateEachOrCancel(
    reads.map(
      ({ key }, index) =>
        () =>
          locateKey(tables[index]!, key),
    ),
  );
  checkItemsDiffer(locations);
  const response = await region.ask({ kind: "transact-get", key: "", items: locations });
  if (response.kind === "rejected" && response.reasons !== undefined) {
    throw transactionCanceledError(response.reasons.map((code) => ({ code })));
  }
  if (response.kind !== "done") throw toApiError(response);
  const items = (response.parts ?? []).map(({ value }) => parseStoredItem(value));
  const costs = reads.map(({ name }, index) => ({ name, units: computeReadCost(items[index]) }));
  return {
    Responses: items.map((item, index) => {
      const paths = reads[index]?.paths;
      if (item === undefined) return {};
      return { Item: paths === undefined ? item : projectDocument(item, paths) };
    }),
    ...describeTransactionCapacity(
      request.ReturnConsumedCapacity,
      costs,
      response,
      "ReadCapacityUnits",
    ),
  };
};

const computeReadCost = (item: Document | undefined): number =>
  readUnits(item === undefined ? 0 : documentSize(item), "strong");
