/** Compares two runs of one seed, to explain why a failure did not repeat. */

import { isDeepStrictEqual } from "node:util";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { formatCallLabel } from "./describe-call.ts";
import { formatCall } from "./format-story.ts";

/**
 * Describes the first call that differs between a run and its replay, as lines of text. Returns
 * undefined if both made the same calls and received the same responses.
 */
export function findFirstDifference(
  first: readonly CallRecord[],
  replay: readonly CallRecord[],
): string[] | undefined {
  for (let index = 0; index < Math.max(first.length, replay.length); index += 1) {
    const [one, other] = [first[index], replay[index]];
    const difference = one && other ? describeDifference(one, other) : "only one run made it";
    if (difference === undefined) continue;
    return [
      `The first call that differs is ${formatCallLabel((one ?? other)!)}: ${difference}.`,
      ...formatSide("In the first run:", one),
      ...formatSide("In the replay:", other),
    ];
  }
  return undefined;
}

function describeDifference(one: CallRecord, other: CallRecord): string | undefined {
  if (one.process !== other.process) return "another process made the next call";
  if (one.operation !== other.operation) return "the operation is different";
  if (!isDeepStrictEqual(one.input, other.input)) {
    const [left, right] = [one.input, other.input].map((input) => (isObject(input) ? input : {}));
    const field = Object.keys({ ...left, ...right }).find(
      (name) => /^\w+$/.test(name) && !isDeepStrictEqual(left![name], right![name]),
    );
    return `the request is different${field === undefined ? "" : ` in ${field}`}`;
  }
  if (one.sentAt !== other.sentAt) return "it was sent at a different time";
  return isDeepStrictEqual(one.response, other.response) ? undefined : "the response is different";
}

const formatSide = (heading: string, call: CallRecord | undefined): readonly string[] => [
  `  ${heading}`,
  ...(call === undefined ? ["no further call"] : formatCall(call)).map((line) => `    ${line}`),
];
