/** The stream of a table: switched on again, it is another one, with a label of its own. */

import { invalid, invalidValue } from "../api-error.ts";
import type { Asked } from "../shapes/requests.ts";
import type { StreamOfTable } from "./table.ts";

type Specification = NonNullable<Asked<"CreateTable">["StreamSpecification"]>;

export function newStream(
  tableArn: string,
  { StreamEnabled, StreamViewType }: Specification,
  now: number,
): { readonly stream?: StreamOfTable } {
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

/** The instant as ISO 8601, in UTC and without a zone: labels of streams are such texts. */
const isoTime = (milliseconds: number): string => new Date(milliseconds).toISOString().slice(0, -1);
