import { ValidationError } from "../../../sim/systems/dynamodb/documents/validation-error.ts";
import { ApiError, invalid } from "../api-error.ts";
import { chooseSkipped } from "../batches/batch.ts";
import type { Context, Handler } from "../context.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { requireUsableTable } from "../tables/status.ts";
import { executeWriteStatement, parseRequestStatement } from "./execute-statement.ts";
import { select } from "./select.ts";
import { getStatementTable, locateSelectedItem } from "./write-statements.ts";

type BatchStatement = ApiRequest<"BatchExecuteStatement">["Statements"][number];

/**
 * Each statement targets one item and gets its own response. A failed statement does not affect the
 * others.
 */
export const batchExecuteStatement: Handler<"BatchExecuteStatement"> = async (request, context) => {
  const skipped = chooseSkipped(context, request.Statements.length);
  const Responses = await Promise.all(
    request.Statements.map((sent, index) => executeOne(context, sent, skipped[index]!)),
  );
  return { Responses };
};

async function executeOne(
  context: Context,
  sent: BatchStatement,
  isSkipped: boolean,
): Promise<object> {
  let name: string | undefined;
  try {
    const statement = parseRequestStatement(sent);
    name = getStatementTable(statement);
    if (isSkipped)
      throw new ApiError("ThrottlingException", "Rate of requests exceeds the allowed throughput.");
    if (statement.kind !== "select") {
      const { Items: [item] = [] } = (await executeWriteStatement(context, statement, sent)) as {
        readonly Items?: readonly object[];
      };
      return { TableName: name, ...(item === undefined ? {} : { Item: item }) };
    }
    const table = requireUsableTable(context.account, name, context.region.now());
    locateSelectedItem(table, statement);
    const options = { isStrong: sent.ConsistentRead === true };
    const [item] = (await select(context, statement, options)).Items;
    return { TableName: name, ...(item === undefined ? {} : { Item: item }) };
  } catch (error) {
    const apiError = error instanceof ValidationError ? invalid(error.message) : error;
    if (!(apiError instanceof ApiError)) throw apiError;
    return { Error: toBatchError(apiError), ...(name === undefined ? {} : { TableName: name }) };
  }
}

/**
 * A batch error code is the exception name without "Exception", except that "Validation" and
 * "Throttling" end in "Error".
 */
function toBatchError({ body, message }: ApiError): object {
  const type = String(body.__type)
    .replace(/^.*#/, "")
    .replace(/Exception$/, "");
  const Code = type === "Validation" || type === "Throttling" ? `${type}Error` : type;
  const { Item } = body;
  return { Code, Message: message, ...(Item === undefined ? {} : { Item }) };
}
