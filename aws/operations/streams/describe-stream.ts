import type { ShardInfo } from "../../../sim/systems/dynamodb/streams/messages.ts";
import type { Handler } from "../context.ts";
import { toApiTimestamp } from "../tables/describe.ts";
import type { Table } from "../tables/table.ts";
import { formatSequenceNumber, formatShardId, listShards } from "./shards.ts";
import { findStreamTable } from "./stream-table.ts";

const maxShardsPerPage = 100;

export const describeStream: Handler<"DescribeStream"> = async (request, context) => {
  const { table, stream } = findStreamTable(request.StreamArn, context);
  const shards = (await listShards(context, table.name)).map(describeShard);
  const { ExclusiveStartShardId: start, Limit: limit = maxShardsPerPage } = request;
  const from = shards.findIndex(({ ShardId }) => ShardId === start) + 1;
  const page = shards.slice(from, from + Math.min(limit, maxShardsPerPage));
  const hasMore = from + page.length < shards.length;
  return {
    StreamDescription: {
      StreamArn: stream.arn,
      StreamLabel: stream.label,
      StreamStatus: getStreamStatus(table),
      StreamViewType: stream.view,
      CreationRequestDateTime: toApiTimestamp(table.created),
      TableName: table.name,
      KeySchema: table.keys,
      Shards: page,
      ...(hasMore ? { LastEvaluatedShardId: page[page.length - 1]?.ShardId } : {}),
    },
  };
};

/**
 * Returns the stream's status. `work` is the table's control plane operation in progress, if any.
 */
const getStreamStatus = ({ stream, work }: Table): string => {
  if (stream?.isOn === true) return work === undefined ? "ENABLED" : "ENABLING";
  return work === undefined ? "DISABLED" : "DISABLING";
};

/**
 * Converts a shard to its API form. The internal ID ends in ":<position>", and the shard's records
 * start after that log position. `to` is the last position of a closed shard.
 */
const describeShard = ({ id, parent, to }: ShardInfo) => ({
  ShardId: formatShardId(id),
  ...(parent === undefined ? {} : { ParentShardId: formatShardId(parent) }),
  SequenceNumberRange: {
    StartingSequenceNumber: formatSequenceNumber(Number(id.slice(id.lastIndexOf(":") + 1)) + 1),
    ...(to === undefined ? {} : { EndingSequenceNumber: formatSequenceNumber(to) }),
  },
});
