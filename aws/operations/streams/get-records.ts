import { keyHash } from "../../../sim/parts/items/key-hash.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import type {
  ShardIterator,
  StreamReadRejected,
  StreamRecord,
} from "../../../sim/systems/dynamodb/streams/messages.ts";
import { ApiError, internalError, limitExceeded, notFound } from "../api-error.ts";
import type { Context, Handler } from "../context.ts";
import { parseStoredItem } from "../items/document-text.ts";
import { decodeIterator, encodeIterator } from "./iterator-text.ts";
import { formatSequenceNumber, listShards } from "./shards.ts";
import { findStreamTable, type TableWithStream } from "./stream-table.ts";

export const getRecords: Handler<"GetRecords"> = async (request, context) => {
  const { stream, iterator, restoredAt } = decodeIterator(request.ShardIterator);
  const source = findStreamTable(stream, context);
  if (restoredAt !== source.table.restoredAt) throw toStreamError({ reason: "expired-iterator" });
  const { Limit: limit = 1000 } = request;
  const response = await context.region.readStream({ kind: "get-records", iterator, limit });
  if (response?.kind === "stream-refused") throw toStreamError(response);
  if (response?.kind !== "stream-records") throw internalError();
  const { records, came: arrivalTimes } = response;
  const next =
    response.next && !(await isAtEnd(source, response.next, context)) ? response.next : undefined;
  return {
    Records: records.map((record, index) => ({
      eventID: keyHash(`${source.stream.label}/${iterator.shard}/${record.sequence}`),
      eventName: record.event,
      eventVersion: "1.1",
      eventSource: "aws:dynamodb",
      awsRegion: context.account.region,
      dynamodb: describeChange(source, iterator.shard, record, arrivalTimes[index]!),
      ...(record.byService === true
        ? { userIdentity: { PrincipalId: "dynamodb.amazonaws.com", Type: "Service" } }
        : {}),
    })),
    ...(next === undefined
      ? {}
      : { NextShardIterator: encodeIterator({ stream, iterator: next, restoredAt }) }),
  };
};

/** A stream server does not learn that a stream was disabled, so its last shards end here. */
async function isAtEnd(
  source: TableWithStream,
  { shard, after }: ShardIterator,
  context: Context,
): Promise<boolean> {
  if (source.stream.isOn) return false;
  const { to } = (await listShards(source, context)).find(({ id }) => id === shard) ?? {};
  return to !== undefined && after >= to;
}

/** Builds a record's `dynamodb` field, with the images that the stream's view type includes. */
function describeChange(
  { table, stream }: TableWithStream,
  shard: string,
  record: StreamRecord,
  receivedAt: number,
): object {
  const [before, after] = [
    parseStoredItem(record.before?.value),
    parseStoredItem(record.after?.value),
  ];
  const item = (after ?? before)!;
  const keys = Object.fromEntries(table.keys.map(({ AttributeName: name }) => [name, item[name]!]));
  const { view } = stream;
  const newImage = view === "NEW_IMAGE" || view === "NEW_AND_OLD_IMAGES" ? after : undefined;
  const oldImage = view === "OLD_IMAGE" || view === "NEW_AND_OLD_IMAGES" ? before : undefined;
  return {
    ApproximateCreationDateTime: Math.floor(receivedAt / 1000),
    Keys: keys,
    ...(newImage === undefined ? {} : { NewImage: newImage }),
    ...(oldImage === undefined ? {} : { OldImage: oldImage }),
    SequenceNumber: formatSequenceNumber(shard, record.sequence),
    SizeBytes: documentSize(keys) + imageSize(newImage) + imageSize(oldImage),
    StreamViewType: view,
  };
}

const imageSize = (image: Document | undefined): number =>
  image === undefined ? 0 : documentSize(image);

export function toStreamError({ reason }: Pick<StreamReadRejected, "reason">): ApiError {
  switch (reason) {
    case "limit-exceeded":
      return limitExceeded(
        "Rate exceeded for shard: too many readers or too many calls per second",
      );
    case "expired-iterator":
      return new ApiError(
        "ExpiredIteratorException",
        "Iterator expired. A shard iterator is valid for 15 minutes after it is returned.",
      );
    case "trimmed":
      return new ApiError(
        "TrimmedDataAccessException",
        "The requested data has been trimmed: records are kept for 24 hours.",
      );
    case "no-such-shard":
      return notFound("Requested resource not found: Shard does not exist");
  }
}
