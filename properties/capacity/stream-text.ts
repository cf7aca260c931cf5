/** Says whether the stream consumers of a plan keep up. */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { describeTimeout } from "../outcome/load-text.ts";
import { formatLongTime, formatStart } from "./capacity-limit-text.ts";
import type { CapacityPlan, StreamBacklog } from "./capacity-plan.ts";

export function describeLateConsumer(stream: StreamBacklog): string {
  const { consumer, delay, fallsBehindAt = delay?.from ?? 0, expired, discarded = 0 } = stream;
  const lost = Math.max(expired, discarded);
  const loss = lost > 0 ? ` It loses ${countOf(lost, "record")} that wait too long.` : "";
  const { exceededTimeout } = stream.worstShard ?? {};
  const recovery = delay?.until
    ? `catches up ${formatStart(delay.until)}`
    : delay || stream.catchesUp
      ? "is still catching up at the end"
      : "does not catch up";
  const problem = exceededTimeout
    ? describeTimeout(exceededTimeout)
    : `falls behind ${formatStart(fallsBehindAt)} and ${recovery}`;
  return `The stream consumer ${consumer ? `${consumer} ` : ""}${problem}.${loss}`;
}

/** Describes the waits of a stream whose consumers keep up in the end. */
export const describeStreamDelay = ({ stream }: CapacityPlan): readonly string[] => [
  ...(stream?.delay && stream.fallsBehindAt === undefined ? [describeLateConsumer(stream)] : []),
  ...(stream?.readerWait === undefined
    ? []
    : [
        `The stream has too many readers, so they are throttled and wait about ${formatLongTime(stream.readerWait)} for their turn.`,
      ]),
];
