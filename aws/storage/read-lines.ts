/** Splits a file into lines without decoding all of it, which could exceed the maximum string length. */

import { isUtf8 } from "node:buffer";

export interface Line {
  /** The text without surrounding white space, a carriage return or a byte order mark. */
  readonly text: string;
  /** The line number, from 1. */
  readonly number: number;
  /** False for a last line that has no line feed. */
  readonly isTerminated: boolean;
  readonly isUtf8: boolean;
}

const lineFeed = 10;

/** Yields the lines that are not blank. */
export function* readLines(content: Buffer): Generator<Line> {
  const isAllUtf8 = isUtf8(content);
  for (let start = 0, number = 1; start < content.length; number += 1) {
    const found = content.indexOf(lineFeed, start);
    const end = found === -1 ? content.length : found;
    const text = content.toString("utf8", start, end).trim();
    const isValid = isAllUtf8 || isUtf8(content.subarray(start, end));
    if (text !== "") yield { text, number, isTerminated: found !== -1, isUtf8: isValid };
    start = end + 1;
  }
}
