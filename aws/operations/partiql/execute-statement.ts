import { parseStatement } from "../../../sim/systems/dynamodb/documents/partiql/parse-statement.ts";
import type { Statement } from "../../../sim/systems/dynamodb/documents/partiql/statement.ts";
import { readDocument } from "../../../sim/systems/dynamodb/documents/read-value.ts";
import { ApiError, invalid } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { attributesOf } from "../items/returned.ts";
import { answerToWrite, change } from "../items/writing.ts";
import type { Asked } from "../shapes/requests.ts";
import { tableInUse } from "../tables/status.ts";
import { type Change, placeChange } from "./changing.ts";
import { type Start, select } from "./selecting.ts";

/** Where a SELECT goes on, as the text that its caller gives back. */

const pageToken = (start: Start): string => btoa(encodeURIComponent(JSON.stringify(start)));

function startOf(token: string): Start {
  try {
    const { query, last } = JSON.parse(decodeURIComponent(atob(token))) as Partial<Start>;
    if (!Number.isInteger(query)) throw new TypeError("not made here");
    return { query: query!, ...(last === undefined ? {} : { last: readDocument(last) }) };
  } catch {
    throw invalid("NextToken does not match request");
  }
}

export const executeStatement: Handler<"ExecuteStatement"> = async (request, context) => {
  const statement = parsed(request);
  if (statement.kind !== "select") return changeOne(context, statement, request);
  const { next, ...page } = await select(context, statement, {
    isStrong: request.ConsistentRead === true,
    limit: request.Limit,
    start: request.NextToken === undefined ? undefined : startOf(request.NextToken),
    capacity: request.ReturnConsumedCapacity,
  });
  const { Items, LastEvaluatedKey, ConsumedCapacity } = page;
  return {
    Items,
    ...(LastEvaluatedKey === undefined ? {} : { LastEvaluatedKey }),
    ...(next === undefined ? {} : { NextToken: pageToken(next) }),
    ...(ConsumedCapacity === undefined ? {} : { ConsumedCapacity }),
  };
};

export const parsed = ({
  Statement: text,
  Parameters = [],
}: Pick<Asked<"ExecuteStatement">, "Statement" | "Parameters">): Statement =>
  parseStatement(
    text,
    Parameters.map((sent) => sent.read()),
  );

const returnValues = {
  "ALL OLD": "ALL_OLD",
  "ALL NEW": "ALL_NEW",
  "MODIFIED OLD": "UPDATED_OLD",
  "MODIFIED NEW": "UPDATED_NEW",
} as const;

export async function changeOne(
  context: Context,
  statement: Change,
  request: Pick<
    Asked<"ExecuteStatement">,
    "ReturnConsumedCapacity" | "ReturnValuesOnConditionCheckFailure"
  >,
): Promise<object> {
  if (statement.kind === "exists") {
    throw invalid("EXISTS() function is supported only in ExecuteTransaction API");
  }
  const table = tableInUse(context.account, statement.table, context.region.now());
  const { place, item, change: wanted } = placeChange(table, statement);
  const left = await change(context, place, wanted, request).catch((error: unknown) => {
    throw statement.kind === "insert" && isConditionFailed(error) ? duplicate() : error;
  });
  const actions = statement.kind === "update" ? statement.actions : [];
  const returning = statement.kind === "insert" ? undefined : statement.returning;
  const returned = attributesOf(returning && returnValues[returning], left, actions);
  const answer = answerToWrite({ table, item, left, returned: undefined }, request);
  return { Items: returned === undefined ? [] : [returned], ...answer };
}

const isConditionFailed = (error: unknown): boolean =>
  error instanceof ApiError &&
  String(error.body.__type).endsWith("#ConditionalCheckFailedException");

const duplicate = (): ApiError =>
  new ApiError("DuplicateItemException", "Duplicate primary key exists in table");
