import { awditLine } from "./awdit-text.ts";
import { isMap } from "./datum.ts";
import { DatumReader } from "./datum-reader.ts";
import { FormatError, quoteExcerpt } from "./format-error.ts";
import { colorCode, jepsenLine } from "./jepsen-log.ts";
import { plumeLine } from "./plume-text.ts";

export const historyFormats = {
  quorate: "Quorate's history.jsonl",
  "jepsen-log": "jepsen.log or history.txt from a Jepsen test",
  edn: "EDN event maps from Jepsen, Knossos, Elle or Porcupine's key-value logs",
  json: "the same event maps in JSON",
  plume: "the text format of Plume, PolySI and IsoVista",
  awdit: "the text format of AWDIT",
  etcd: "operations.json and watch.json from etcd's robustness tests, one folder per client",
  dbcop: "the binary format of dbcop and PolySI",
} as const;

export type HistoryFormat = keyof typeof historyFormats;

/** The number of characters to inspect. Logs may start with unrelated lines. */
const sniffLength = 20_000;

/**
 * Detects the format of a history from the start of its text.
 * @throws FormatError if the format is not supported
 */
export function detectHistoryFormat(text: string): HistoryFormat {
  const lines = readFirstLines(text);
  const first = lines[0] ?? "";
  if (plumeLine.test(first)) return "plume";
  if (awditLine.test(first)) return "awdit";
  const [, opening] = /^[\s[(]*(?:#[\w.]+\s*)?\{\s*([":])/.exec(stripComments(text)) ?? [];
  if (opening === ":") return "edn";
  if (opening !== undefined) return detectJsonFormat(text);
  if (/^(\[\s*\]|\(\s*\))$/.test(first)) return "edn";
  if (lines.some((line) => jepsenLine.test(line))) return "jepsen-log";
  if (first === "" || lines.some((line) => /\bjepsen\.\w/.test(line))) return "jepsen-log";
  const known = Object.keys(historyFormats).join(", ");
  throw new FormatError(
    1,
    `found ${quoteExcerpt(first)}, expected a history in one of these formats: ${known}`,
  );
}

/** Returns the leading lines that are neither empty nor comments. */
const readFirstLines = (text: string): readonly string[] =>
  text
    .slice(0, sniffLength)
    .replaceAll(colorCode, "")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith(";"));

const stripComments = (text: string): string =>
  text.slice(0, sniffLength).replaceAll(/^\s*;.*$/gm, "");

/** Identifies a JSON format by the field names of its first object, in any order. */
function detectJsonFormat(text: string): "quorate" | "etcd" | "json" {
  const reader = new DatumReader(text);
  try {
    if (reader.peek() === "[") reader.step();
    const first = reader.read();
    if (!isMap(first)) return "json";
    if (first.has("Input") || first.has("Responses")) return "etcd";
    // A line with `client` and `request` but no `case` is a damaged Quorate line, because other
    // tools name processes instead of clients.
    return first.has("case") || (first.has("client") && first.has("request")) ? "quorate" : "json";
  } catch {
    return text.startsWith('{"case":') ? "quorate" : "json";
  }
}
