import { splitIntoLines } from "../../../sim/parts/lines.ts";
import type { LogTable } from "./columns.ts";
import { readTable } from "./csv-log.ts";
import { isDocument, isJsonLines, readJsonDocument, readJsonLines } from "./json-log.ts";
import type { ParsedLog } from "./parsed-log.ts";

/** Number of lines used to detect the format, enough to tolerate a few malformed ones. */
const sampleSize = 20;
/** Maximum number of characters to sample, which holds `sampleSize` lines of any realistic log. */
const sampleLength = 1 << 16;

/**
 * Reads a request log from chunks of text that may be split anywhere. The format, either CSV with
 * any common separator or JSON, is detected from the first lines.
 *
 * @throws RangeError if a required column is missing
 */
export function readEntries(chunks: Iterable<string>, table: LogTable = {}): ParsedLog {
  const iterator = chunks[Symbol.iterator]();
  const first: string[] = [];
  let length = 0;
  let lines = 0;
  while (length < sampleLength && lines <= sampleSize) {
    const { value, done } = iterator.next();
    if (done) break;
    const text = length === 0 && value.startsWith("\uFEFF") ? value.slice(1) : value;
    first.push(text);
    length += text.length;
    if (/\S/.test(text)) lines += text.split(/\r\n?|\n/).length - 1;
  }
  const sample = takeSampleLines(first);
  const all = concat(first, { [Symbol.iterator]: () => iterator });
  if (sample.length === 0) return { format: "csv", columns: [], remarks: [], entries: [] };
  if (isJsonLines(sample)) return readJsonLines(splitIntoLines(all), sample, table);
  if (isDocument(sample)) return readJsonDocument(sample, all, table);
  return readTable(sample, splitIntoLines(all), table);
}

const takeSampleLines = (chunks: readonly string[]): readonly string[] =>
  [...splitIntoLines(chunks)]
    .flat()
    .filter((line) => line.trim() !== "")
    .slice(0, sampleSize);

function* concat<Item>(first: readonly Item[], rest: Iterable<Item>): Generator<Item> {
  yield* first;
  yield* rest;
}
