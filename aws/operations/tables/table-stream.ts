/** A table's stream specification. Re-enabling a stream creates a new stream with a new label. */

import { invalid, invalidValue } from "../api-error.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import type { Table, TableStream } from "./table.ts";

type Specification = NonNullable<ApiRequest<"CreateTable">["StreamSpecification"]>;

export function createTableStream(
  tableArn: string,
  { StreamEnabled, StreamViewType }: Specification,
  now: number,
): { readonly stream?: TableStream } {
  if (!StreamEnabled) {
    if (StreamViewType === undefined) return {};
    throw invalidValue("StreamViewType can only be specified when StreamEnabled is true");
  }
  if (StreamViewType === undefined) {
    throw invalid("One or more parameter values were invalid: StreamViewType is required");
  }
  const label = isoTime(now);
  return {
    stream: { view: StreamViewType, label, arn: `${tableArn}/stream/${label}`, isOn: true },
  };
}

/** A disabled stream stays readable for 24 hours (Developer Guide, DynamoDB Streams). */
const retentionMs = 86_400_000;

export const listTableStreams = (
  { stream, earlierStreams = [] }: Table,
  now: number,
): readonly TableStream[] =>
  [...earlierStreams, ...(stream === undefined ? [] : [stream])].filter(
    ({ disabledAt = now }) => now - disabledAt < retentionMs,
  );

export const getStreamCreationTime = ({ label }: TableStream): number => Date.parse(`${label}Z`);

/**
 * Formats a time as ISO 8601 in UTC without a zone suffix, which is the format of stream labels.
 */
const isoTime = (milliseconds: number): string => new Date(milliseconds).toISOString().slice(0, -1);
