import { Tokenizer, TokenParser, TokenType } from "@streamparser/json";
import type { RejectedLine } from "../../../sim/client/request-log/recorded-log.ts";
import { objectReader } from "./json-entry.ts";
import type { LogEntry } from "./log-entry.ts";
import type { LogReading } from "./parsed-log.ts";

type Entries = Generator<LogEntry | RejectedLine>;
type Reader = ReturnType<typeof objectReader>;

/** Most lines are objects, and not one that holds all the others. */
export function isJsonLines(sample: readonly string[]): boolean {
  const objects = sample.filter((line) => parsedObject(line) !== undefined).length;
  return objects * 2 > sample.length && !wrapper.test(sample[0]!);
}

/** {"Records": [{: an object that is there for the list in it, as in CloudTrail's files. */
const wrapper =
  /^\s*\{\s*(?:"[^"]*"\s*:\s*(?:"[^"]*"|[\w.+-]+)\s*,\s*)*"(records|events|results|items|logs|entries|requests|rows|data)"\s*:\s*\[/i;

export const isDocument = (sample: readonly string[]): boolean => /^\s*[[{]/.test(sample[0]!);

export function readJsonLines(batches: Iterable<readonly string[]>): LogReading {
  const reader = objectReader();
  return {
    format: "jsonl",
    get columns() {
      return reader.columns;
    },
    remarks: [],
    entries: entriesInLines(batches, reader),
  };
}

function* entriesInLines(batches: Iterable<readonly string[]>, reader: Reader): Entries {
  let line = 0;
  for (const batch of batches) {
    for (const text of batch) {
      line += 1;
      // A list with an entry a line has its brackets on lines of their own.
      if (/^[\s[\],]*$/.test(text)) continue;
      const object = parsedObject(text);
      const entry = object === undefined ? "not a JSON object" : reader.read(line, object);
      yield typeof entry === "string" ? { line, text: text.slice(0, 80), why: entry } : entry;
    }
  }
}

function parsedObject(text: string): object | undefined {
  // Lines that were taken out of a list have its commas.
  const line = text.replace(/,\s*$/, "");
  try {
    const value: unknown = JSON.parse(/\d{16}/.test(line) ? quotingLong(line) : line);
    return typeof value === "object" && value !== null && !Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

const isLong = (number: string): boolean => /^-?\d{16,}$/.test(number);

/** Ids of 64 bits are more than a JavaScript number holds: they are kept as they are written. */
const quotingLong = (line: string): string =>
  line.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) =>
    isLong(token) ? `"${token}"` : token,
  );

class ExactTokenizer extends Tokenizer {
  protected override parseNumber(text: string): number {
    // The parser hands on whatever this gives it.
    return isLong(text) ? (text as unknown as number) : Number(text);
  }
}

/**
 * A log that is one JSON document, or several of many lines each. The entries are the objects in its
 * list; where it has none, the documents themselves.
 */
export function readJsonDocument(sample: readonly string[], pieces: Iterable<string>): LogReading {
  const reader = objectReader();
  return {
    format: "json",
    get columns() {
      return reader.columns;
    },
    remarks: [],
    entries: entriesInDocument(pieces, pathOf(sample.join("\n")), reader),
  };
}

function pathOf(start: string): string {
  if (start.trimStart().startsWith("[")) return "$.*";
  const [, list] = wrapper.exec(start) ?? [];
  return list === undefined ? "$" : `$.${list}.*`;
}

function* entriesInDocument(pieces: Iterable<string>, path: string, reader: Reader): Entries {
  let line = 1;
  let found: (LogEntry | RejectedLine)[] = [];
  const begun: number[] = [];
  let from = 1;
  const tokenizer = new ExactTokenizer({ separator: "" });
  const parser = new TokenParser({ paths: [path], keepStack: false, separator: "" });
  tokenizer.onToken = (token) => {
    if (token.token === TokenType.LEFT_BRACE) begun.push(line);
    if (token.token === TokenType.RIGHT_BRACE) from = begun.pop() ?? line;
    parser.write(token);
  };
  parser.onValue = ({ value }) => {
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    const entry = isObject ? reader.read(from, value) : "not a JSON object";
    const text = typeof entry === "string" ? JSON.stringify(value).slice(0, 80) : "";
    found.push(typeof entry === "string" ? { line: from, text, why: entry } : entry);
  };
  for (const piece of pieces) {
    for (const part of piece.split(/(?<=\n)/)) {
      const isSound = worked(() => tokenizer.write(part));
      yield* found;
      found = [];
      if (!isSound) {
        const why = "the JSON is damaged here, and nothing after it can be read";
        yield { line, text: part.slice(0, 80), why };
        return;
      }
      if (part.endsWith("\n")) line += 1;
    }
  }
  if (begun.length > 0)
    yield { line: begun[0]!, text: "", why: "the JSON ends before this object does" };
}

function worked(work: () => void): boolean {
  try {
    work();
    return true;
  } catch {
    return false;
  }
}
