/** The JSON response of a DynamoDB API call, or its error in AWS's wording. */

import {
  SerializationError,
  ValidationError,
} from "../../sim/systems/dynamodb/documents/validation-error.ts";
import type { Account } from "./account.ts";
import { ApiError, internalError, invalid } from "./api-error.ts";
import { batchGetItem } from "./batches/batch-get-item.ts";
import { batchWriteItem } from "./batches/batch-write-item.ts";
import type { Context, Handler, PartialResults } from "./context.ts";
import { deleteItem } from "./items/delete-item.ts";
import { getItem } from "./items/get-item.ts";
import { putItem } from "./items/put-item.ts";
import { updateItem } from "./items/update-item.ts";
import { sortSets } from "./leniency.ts";
import { batchExecuteStatement } from "./partiql/batch-execute-statement.ts";
import { executeStatement } from "./partiql/execute-statement.ts";
import { executeTransaction } from "./partiql/execute-transaction.ts";
import { query } from "./reading/query.ts";
import { scan } from "./reading/scan.ts";
import type { Region } from "./region.ts";
import type { RegionRequest } from "./region-request.ts";
import { NoResponseError, type SocketErrorCode, ThrottledError } from "./response-errors.ts";
import { validateConstraints } from "./shapes/constraints.ts";
import { readRequest, serializationError } from "./shapes/read.ts";
import { type Operation, requests } from "./shapes/requests.ts";
import { describeStream } from "./streams/describe-stream.ts";
import { getRecords } from "./streams/get-records.ts";
import { getShardIterator } from "./streams/get-shard-iterator.ts";
import { listStreams } from "./streams/list-streams.ts";
import { isTableArn, resolveTableName } from "./table-arn.ts";
import { describeContinuousBackups, updateContinuousBackups } from "./tables/continuous-backups.ts";
import { createTable } from "./tables/create-table.ts";
import { deleteTable } from "./tables/delete-table.ts";
import { handleDescribeTable } from "./tables/describe.ts";
import { dropIgnoredCapacity } from "./tables/ignored-capacity.ts";
import { listTables } from "./tables/list-tables.ts";
import { describeEndpoints, describeLimits } from "./tables/quotas.ts";
import { listTagsOfResource, tagResource, untagResource } from "./tables/tag-resource.ts";
import { describeTimeToLive, updateTimeToLive } from "./tables/time-to-live.ts";
import { updateTable } from "./tables/update-table.ts";
import { transactGetItems } from "./transactions/transact-get-items.ts";
import { transactWriteItems } from "./transactions/transact-write-items.ts";

export interface ApiResponse {
  readonly status: number;
  readonly body: object;
  /** Set if the client gets no HTTP response, because of a timeout or a socket error. */
  readonly isUnanswered?: true;
  readonly socketError?: SocketErrorCode;
}

const handlers: { readonly [Name in Operation]: Handler<Name> } = {
  BatchExecuteStatement: batchExecuteStatement,
  BatchGetItem: batchGetItem,
  BatchWriteItem: batchWriteItem,
  CreateTable: createTable,
  DeleteItem: deleteItem,
  DeleteTable: deleteTable,
  DescribeContinuousBackups: describeContinuousBackups,
  DescribeEndpoints: describeEndpoints,
  DescribeLimits: describeLimits,
  DescribeStream: describeStream,
  DescribeTable: handleDescribeTable,
  DescribeTimeToLive: describeTimeToLive,
  ExecuteStatement: executeStatement,
  ExecuteTransaction: executeTransaction,
  GetItem: getItem,
  GetRecords: getRecords,
  GetShardIterator: getShardIterator,
  ListStreams: listStreams,
  ListTables: listTables,
  ListTagsOfResource: listTagsOfResource,
  PutItem: putItem,
  Query: query,
  Scan: scan,
  TagResource: tagResource,
  TransactGetItems: transactGetItems,
  TransactWriteItems: transactWriteItems,
  UntagResource: untagResource,
  UpdateContinuousBackups: updateContinuousBackups,
  UpdateItem: updateItem,
  UpdateTable: updateTable,
  UpdateTimeToLive: updateTimeToLive,
};

export async function call(
  operation: string,
  input: unknown,
  region: Region<RegionRequest>,
  account: Account,
  partialResults?: PartialResults,
): Promise<ApiResponse> {
  const applyLeniency = (response: ApiResponse): ApiResponse =>
    account.leniency?.isOn ? sortSets(response) : response;
  try {
    const wrapped = partialResults?.wrapRegion?.(region, account) ?? region;
    const context = { region: wrapped, account, ...partialResults };
    return applyLeniency({ status: 200, body: await dispatch(operation, input, context) });
  } catch (error) {
    if (error instanceof ValidationError) return toErrorResponse(invalid(error.message));
    if (error instanceof SerializationError)
      return toErrorResponse(serializationError(error.message));
    if (error instanceof ThrottledError)
      return { status: error.status, body: error.describe(account) };
    if (error instanceof ApiError) return applyLeniency(toErrorResponse(error));
    if (!(error instanceof NoResponseError)) throw error;
    const { socketError } = error;
    return {
      ...toErrorResponse(internalError()),
      isUnanswered: true,
      ...(socketError && { socketError }),
    };
  }
}

const toErrorResponse = ({ status, body }: ApiError): ApiResponse => ({ status, body });

function dispatch(operation: string, input: unknown, context: Context): object | Promise<object> {
  const handler = Object.hasOwn(handlers, operation) ? handlers[operation as Operation] : undefined;
  if (handler === undefined)
    throw new ApiError(
      "UnknownOperationException",
      `Quorate does not support the operation "${operation}"`,
    );
  const shape = requests[operation as Operation];
  const request = readRequest(shape, input);
  const definesTable = operation === "CreateTable" || operation === "UpdateTable";
  const run = (namedRequest: typeof request): object => {
    const resolved = definesTable
      ? dropIgnoredCapacity(namedRequest, context.account)
      : namedRequest;
    validateConstraints(shape, resolved);
    return (handler as (request: unknown, context: Context) => object)(resolved, context);
  };
  const { TableName } = request;
  if (!isTableArn(TableName)) return run(request);
  const body = run({ ...request, TableName: resolveTableName(context.account, TableName) });
  return Promise.resolve(body).then((resolved) => withTableArn(resolved, TableName));
}

/** `ConsumedCapacity` identifies the table as the request did. */
const withTableArn = (body: { readonly ConsumedCapacity?: object }, TableName: string): object =>
  body.ConsumedCapacity === undefined
    ? body
    : { ...body, ConsumedCapacity: { ...body.ConsumedCapacity, TableName } };
