import type { Datum } from "./datum.ts";
import { DatumReader } from "./datum-reader.ts";
import { FormatError, quoteExcerpt } from "./format-error.ts";
import type { StoredEvent } from "./stored-call.ts";

/**
 * Parses events as Jepsen prints them. Each line has a process, a type, an operation, a value and
 * an optional error, separated by tabs or spaces. In `history.txt` that is the whole line. In
 * `jepsen.log` and on the console it follows the logger name (`jepsen.util`, or `jepsen.print` in
 * later versions). Nemesis events and other lines are skipped.
 * @throws FormatError for an operation line that cannot be parsed
 */
export function readJepsenLog(text: string): readonly StoredEvent[] {
  const events: StoredEvent[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    const [, process, type, f, valueText] = jepsenLine.exec(line.replaceAll(colorCode, "")) ?? [];
    if (process === undefined && operationFields.test(line)) {
      throw new FormatError(
        index + 1,
        `found an operation in an unknown layout, ${quoteExcerpt(line)}: expected PROCESS :TYPE :F VALUE, alone or after a jepsen logger`,
      );
    }
    if (process === undefined || valueText === undefined) continue;
    // An error such as `:timed-out` may appear instead of the value.
    const isErrorAlone = (type === "fail" || type === "info") && /^(:|$)/.test(valueText);
    const value = isErrorAlone ? null : parseValue(valueText, index + 1);
    const fields = { type: type as StoredEvent["type"], f: f! };
    events.push({ line: index + 1, process, ...fields, key: undefined, value });
  }
  return events;
}

export const jepsenLine =
  /(?:^\s*|\bjepsen\.[\w.-]+\]?(?:\s+-|\s*:)?\s+(?:\[[\d ]+\]\s*)?)(\d+)\s*:(invoke|ok|fail|info)\s+:(\S+)\s*(.*?)\s*$/;

/**
 * Matches a line that looks like an operation. If its layout is unknown, it is an error, because
 * skipping it would hide an operation from the check.
 */
const operationFields = /\d\t:(invoke|ok|fail|info)(\t|$)/;

// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal colors begin with ESC
export const colorCode = /\u001b\[[\d;]*m/g;

/** True for an old-style log, in which reads of nil and failed operations carry information. */
export const isOldLog = (text: string): boolean => /jepsen\.util - \d/.test(text);

function parseValue(valueText: string, line: number): Datum {
  if (valueText === "nil") return null;
  let value: Datum;
  try {
    value = new DatumReader(valueText).read();
  } catch (error) {
    throw error instanceof FormatError ? new FormatError(line, error.message) : error;
  }
  const isWord = typeof value === "string" && !/^[":]/.test(valueText) && !/^[-+]?\d/.test(value);
  if (!isWord) return value;
  throw new FormatError(
    line,
    `found ${quoteExcerpt(valueText)}, expected nil, a number, a quoted string or a list such as [FROM TO]`,
  );
}
