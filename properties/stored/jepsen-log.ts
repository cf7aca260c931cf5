import type { Datum } from "./datum.ts";
import { DatumReader } from "./datum-reader.ts";
import { FormatError, quoted } from "./format-error.ts";
import type { StoredEvent } from "./stored-call.ts";

/**
 * Reads events as Jepsen prints them, a line each: process, type, operation, value and perhaps an
 * error, with tabs or blanks between. In `history.txt` that is all. In `jepsen.log` and on the console it
 * follows the logger (`jepsen.util`, later `jepsen.print`). Nemesis events and other lines are skipped.
 *
 * @throws FormatError for a line of the test whose value is none
 */
export function readJepsenLog(text: string): readonly StoredEvent[] {
  const events: StoredEvent[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    const [, process, type, f, words] = jepsenLine.exec(line.replaceAll(colorCode, "")) ?? [];
    if (process === undefined && operationFields.test(line)) {
      throw new FormatError(
        index + 1,
        `found an operation in an unknown layout, ${quoted(line)}: expected PROCESS :TYPE :F VALUE, alone or after a jepsen logger`,
      );
    }
    if (process === undefined || words === undefined) continue;
    // A reason such as `:timed-out` may take the place of the value.
    const isErrorAlone = (type === "fail" || type === "info") && /^(:|$)/.test(words);
    const value = isErrorAlone ? null : valueIn(words, index + 1);
    const asked = { type: type as StoredEvent["type"], f: f! };
    events.push({ line: index + 1, process, ...asked, key: undefined, value });
  }
  return events;
}

export const jepsenLine =
  /(?:^\s*|\bjepsen\.[\w.-]+\]?(?:\s+-|\s*:)?\s+(?:\[[\d ]+\]\s*)?)(\d+)\s*:(invoke|ok|fail|info)\s+:(\S+)\s*(.*?)\s*$/;

/** Skipping such a line would hide an operation from the check. */
const operationFields = /\d\t:(invoke|ok|fail|info)(\t|$)/;

// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal colors begin with ESC
export const colorCode = /\u001b\[[\d;]*m/g;

/** Whether it is a log of those days, in which an answer of nil and a failure meant something. */
export const isOldLog = (text: string): boolean => /jepsen\.util - \d/.test(text);

function valueIn(words: string, line: number): Datum {
  if (words === "nil") return null;
  let value: Datum;
  try {
    value = new DatumReader(words).read();
  } catch (error) {
    throw error instanceof FormatError ? new FormatError(line, error.message) : error;
  }
  const isWord = typeof value === "string" && !/^[":]/.test(words) && !/^[-+]?\d/.test(value);
  if (!isWord) return value;
  throw new FormatError(
    line,
    `found ${quoted(words)}, expected nil, a number, a text in quotes or a list such as [FROM TO]`,
  );
}
