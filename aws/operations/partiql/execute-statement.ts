import { keyHash } from "../../../sim/parts/items/key-hash.ts";
import { parseStatement } from "../../../sim/systems/dynamodb/documents/partiql/parse-statement.ts";
import type { Statement } from "../../../sim/systems/dynamodb/documents/partiql/statement.ts";
import { readDocument } from "../../../sim/systems/dynamodb/documents/read-value.ts";
import { ApiError, invalid } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { selectReturnValues } from "../items/return-values.ts";
import { buildWriteResponse, sendWrite } from "../items/single-write.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { requireUsableTable } from "../tables/status.ts";
import { type SelectPosition, select } from "./select.ts";
import { locateWrite, type WriteStatement } from "./write-statements.ts";

type Request = ApiRequest<"ExecuteStatement">;

/** A `NextToken` is valid only for the statement and parameters that produced it. */
const fingerprint = ({ Statement, Parameters = [] }: Request): string =>
  keyHash(JSON.stringify([Statement, Parameters.map((sent) => sent.read())]));

const encodePageToken = (start: SelectPosition, request: Request): string =>
  btoa(encodeURIComponent(JSON.stringify({ ...start, statement: fingerprint(request) })));

function decodePageToken(token: string, request: Request): SelectPosition {
  try {
    const { query, last, statement } = JSON.parse(decodeURIComponent(atob(token)));
    if (Number.isInteger(query) && statement === fingerprint(request)) {
      return { query, ...(last === undefined ? {} : { last: readDocument(last) }) };
    }
  } catch {
    // A malformed token gets the same error as a token of another statement.
  }
  throw invalid("NextToken does not match request");
}

export const executeStatement: Handler<"ExecuteStatement"> = async (request, context) => {
  const statement = parseRequestStatement(request);
  if (statement.kind !== "select") return executeWriteStatement(context, statement, request);
  const { next, ...page } = await select(context, statement, {
    isStrong: request.ConsistentRead === true,
    limit: request.Limit,
    start:
      request.NextToken === undefined ? undefined : decodePageToken(request.NextToken, request),
    capacity: request.ReturnConsumedCapacity,
  });
  const { Items, LastEvaluatedKey, ConsumedCapacity } = page;
  return {
    Items,
    ...(LastEvaluatedKey === undefined ? {} : { LastEvaluatedKey }),
    ...(next === undefined ? {} : { NextToken: encodePageToken(next, request) }),
    ...(ConsumedCapacity === undefined ? {} : { ConsumedCapacity }),
  };
};

export const parseRequestStatement = ({
  Statement: text,
  Parameters = [],
}: Pick<ApiRequest<"ExecuteStatement">, "Statement" | "Parameters">): Statement =>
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

export async function executeWriteStatement(
  context: Context,
  statement: WriteStatement,
  request: Pick<
    ApiRequest<"ExecuteStatement">,
    "ReturnConsumedCapacity" | "ReturnValuesOnConditionCheckFailure"
  >,
): Promise<object> {
  if (statement.kind === "exists") {
    throw invalid("EXISTS() function is supported only in ExecuteTransaction API");
  }
  const table = requireUsableTable(context.account, statement.table, context.region.now());
  const { location, item, change: itemChange } = locateWrite(table, statement);
  const result = await sendWrite(context, location, itemChange, request).catch((error: unknown) => {
    throw statement.kind === "insert" && isConditionFailed(error) ? duplicateItemError() : error;
  });
  const actions = statement.kind === "update" ? statement.actions : [];
  const returning = statement.kind === "insert" ? undefined : statement.returning;
  const returned = selectReturnValues(returning && returnValues[returning], result, actions);
  const response = buildWriteResponse({ table, item, result, returned: undefined }, request);
  return { Items: returned === undefined ? [] : [returned], ...response };
}

const isConditionFailed = (error: unknown): boolean =>
  error instanceof ApiError &&
  String(error.body.__type).endsWith("#ConditionalCheckFailedException");

const duplicateItemError = (): ApiError =>
  new ApiError("DuplicateItemException", "Duplicate primary key exists in table");
