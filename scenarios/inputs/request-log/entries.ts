import { linesIn } from "../../../sim/parts/lines.ts";
import { readTable } from "./csv-log.ts";
import { isDocument, isJsonLines, readJsonDocument, readJsonLines } from "./json-log.ts";
import type { LogReading } from "./parsed-log.ts";

/** Lines by which a log is recognised: enough that a few damaged ones do not matter. */
const sampleSize = 20;
/** Nobody's table has lines so long that fewer of them are in so many characters. */
const sampleLength = 1 << 16;

/**
 * Reads a request log from its text, which comes in pieces that may end anywhere: a table, with any
 * usual separator, or JSON. They are told apart by their first lines.
 *
 * @throws RangeError for a table without the columns that every request needs
 */
export function readEntries(pieces: Iterable<string>): LogReading {
  const iterator = pieces[Symbol.iterator]();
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
  const sample = linesOf(first);
  const all = behind(first, { [Symbol.iterator]: () => iterator });
  if (sample.length === 0) return { format: "csv", columns: [], remarks: [], entries: [] };
  if (isJsonLines(sample)) return readJsonLines(linesIn(all));
  if (isDocument(sample)) return readJsonDocument(sample, all);
  return readTable(sample, linesIn(all));
}

const linesOf = (pieces: readonly string[]): readonly string[] =>
  [...linesIn(pieces)]
    .flat()
    .filter((line) => line.trim() !== "")
    .slice(0, sampleSize);

function* behind<Item>(first: readonly Item[], rest: Iterable<Item>): Generator<Item> {
  yield* first;
  yield* rest;
}
