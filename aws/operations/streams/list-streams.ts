import { inKeyOrder } from "../../../sim/parts/items/key-range.ts";
import { inCallerRegion, listStoredNames } from "../account.ts";
import type { Handler } from "../context.ts";
import { findTableAt } from "../tables/status.ts";
import { listTableStreams } from "../tables/table-stream.ts";

const maxStreamsPerPage = 100;

export const listStreams: Handler<"ListStreams"> = (request, context) => {
  const { account, region, maxListed = Number.POSITIVE_INFINITY } = context;
  const {
    TableName: tableName,
    Limit: limit = maxStreamsPerPage,
    ExclusiveStartStreamArn: start = "",
  } = request;
  const now = region.now();
  const streams = listStoredNames(account).flatMap((name) => {
    const table = findTableAt(account, name, now);
    if (table === undefined || (tableName !== undefined && tableName !== name)) return [];
    return listTableStreams(table, now).map(({ arn, label }) => ({
      StreamArn: inCallerRegion(account, arn),
      TableName: name,
      StreamLabel: label,
    }));
  });
  const remaining = streams
    .filter(({ StreamArn }) => StreamArn > start)
    .sort((one, other) => inKeyOrder(one.StreamArn, other.StreamArn));
  const page = remaining.slice(0, Math.min(limit, maxListed));
  const continues = page.length < remaining.length || page.length === maxListed;
  const last = page[page.length - 1];
  return {
    Streams: page,
    ...(continues ? { LastEvaluatedStreamArn: last?.StreamArn } : {}),
  };
};
