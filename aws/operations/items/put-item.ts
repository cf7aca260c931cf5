import { itemSizeLimit } from "../../../sim/parts/items/item-size.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import { invalid } from "../api-error.ts";
import type { Handler } from "../context.ts";
import { convertExpected } from "../expressions/legacy-conditions.ts";
import { checkParameterMix } from "../expressions/parameter-mix.ts";
import { parseRequestExpressions } from "../expressions/request-expressions.ts";
import type { DeferredValue } from "../shapes/deferred-value.ts";
import { requireUsableTable } from "../tables/status.ts";
import { locateItem } from "./keys.ts";
import { selectReturnValues } from "./return-values.ts";
import { buildWriteResponse, checkReturnsOldOrNothing, sendWrite } from "./single-write.ts";

export const putItem: Handler<"PutItem"> = async (request, context) => {
  checkParameterMix(request, {
    expressions: ["ConditionExpression"],
    legacy: ["Expected", "ConditionalOperator"],
  });
  const item = readItemToPut(request.Item);
  checkReturnsOldOrNothing(request);
  const expected = convertExpected(request);
  const { condition = expected } = parseRequestExpressions(request);
  const table = requireUsableTable(context.account, request.TableName, context.region.now());
  const location = locateItem(table, item);
  const put = { ...(condition && { condition }), write: { kind: "put", item } } as const;
  const result = await sendWrite(context, location, put, request);
  const returned = selectReturnValues(request.ReturnValues, result);
  return buildWriteResponse({ table, item, result, returned }, request);
};

/** Returns the item in its stored form, after checking its size. */
export function readItemToPut(sent: DeferredValue<Document>): Document {
  const item = sent.read();
  if (documentSize(item) <= itemSizeLimit) return item;
  throw invalid("Item size has exceeded the maximum allowed size");
}
