import type { Select } from "../../../sim/systems/dynamodb/documents/partiql/statement.ts";
import { projectSelectedPaths } from "../../../sim/systems/dynamodb/documents/partiql/statement-requests.ts";
import { invalid } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { parseStoredItem } from "../items/document-text.ts";
import { toApiError } from "../response-errors.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { requireUsableTable } from "../tables/status.ts";
import { transactionCanceledError, validateEachOrCancel } from "../transactions/cancellation.ts";
import { describeTransactionCapacity } from "../transactions/capacity.ts";
import { checkItemsDiffer } from "../transactions/transact-write-items.ts";
import { sendWriteTransaction } from "../transactions/write-transaction.ts";
import { parseRequestStatement } from "./execute-statement.ts";
import {
  getStatementTable,
  locateSelectedItem,
  locateWrite,
  type WriteStatement,
} from "./write-statements.ts";

type Request = ApiRequest<"ExecuteTransaction">;

/**
 * The statements must be all reads or all writes. EXISTS is a condition check in a write
 * transaction.
 */
export const executeTransaction: Handler<"ExecuteTransaction"> = (request, context) => {
  const statements = request.TransactStatements.map(parseRequestStatement);
  const reads = statements.filter((statement) => statement.kind === "select");
  const writes = statements.filter((statement) => statement.kind !== "select");
  if (reads.length === 0) return write(context, request, writes);
  if (reads.length === statements.length) return read(context, request, reads);
  throw invalid("Transactions cannot mix reads and writes: use EXISTS for conditions");
};

async function write(
  { account, region }: Context,
  request: Request,
  statements: readonly WriteStatement[],
): Promise<object> {
  const now = region.now();
  const tables = statements.map((statement) =>
    requireUsableTable(account, getStatementTable(statement), now),
  );
  const located = validateEachOrCancel(
    statements.map((statement, index) => () => locateWrite(tables[index]!, statement)),
  );
  checkItemsDiffer(located.map(({ place }) => place));
  const response = await sendWriteTransaction(region, located, request.ClientRequestToken);
  if (response.kind === "rejected" && response.reasons !== undefined) {
    throw transactionCanceledError(
      response.reasons.map((code, index) => toCancellationReason(code, statements[index]!)),
    );
  }
  if (response.kind !== "done") throw toApiError(response);
  const costs = statements.map((statement) => ({ name: getStatementTable(statement), units: 1 }));
  return {
    Responses: statements.map(() => ({})),
    ...describeTransactionCapacity(
      request.ReturnConsumedCapacity,
      costs,
      response,
      "WriteCapacityUnits",
    ),
  };
}

/** An INSERT of an existing item has its own cancellation code. */
const toCancellationReason = (code: string, { kind }: WriteStatement) =>
  code === "ConditionalCheckFailed" && kind === "insert"
    ? { code: "DuplicateItem", message: "Duplicate primary key exists in table" }
    : { code };

async function read(
  { account, region }: Context,
  request: Request,
  statements: readonly Select[],
): Promise<object> {
  const now = region.now();
  const items = statements.map((statement) =>
    locateSelectedItem(requireUsableTable(account, statement.table, now), statement),
  );
  checkItemsDiffer(items);
  const response = await region.ask({ kind: "transact-get", key: "", items });
  if (response.kind === "rejected" && response.reasons !== undefined) {
    throw transactionCanceledError(response.reasons.map((code) => ({ code })));
  }
  if (response.kind !== "done") throw toApiError(response);
  const costs = statements.map(({ table: name }) => ({ name, units: 1 }));
  return {
    Responses: (response.parts ?? []).map(({ value }, index) => {
      const item = parseStoredItem(value);
      return item === undefined
        ? {}
        : { Item: projectSelectedPaths(item, statements[index]?.paths) };
    }),
    ...describeTransactionCapacity(
      request.ReturnConsumedCapacity,
      costs,
      response,
      "ReadCapacityUnits",
    ),
  };
}
