import { awditLine } from "./awdit-text.ts";
import { isMap } from "./datum.ts";
import { DatumReader } from "./datum-reader.ts";
import { FormatError, quoted } from "./format-error.ts";
import { colorCode, jepsenLine } from "./jepsen-log.ts";
import { plumeLine } from "./plume-text.ts";

/** What histories are stored as, with what it is in a few words. */
export const formats = {
  quorate: "our own history.jsonl",
  "jepsen-log": "jepsen.log or history.txt of a Jepsen test",
  edn: "EDN maps of events, as of Jepsen, Knossos, Elle and Porcupine's key-value logs",
  json: "the same maps in JSON",
  plume: "text of Plume, PolySI and IsoVista",
  awdit: "text of AWDIT",
  etcd: "operations.json and watch.json of etcd's robustness tests, a folder a client",
  dbcop: "binary histories of dbcop and PolySI",
} as const;

export type Format = keyof typeof formats;

/** How much of a file has to be looked at: logs may begin with lines of other things. */
const enough = 20_000;

/**
 * The format of a text, by its first words.
 *
 * @throws FormatError when it is none that we know
 */
export function recognised(text: string): Format {
  const lines = firstLines(text);
  const first = lines[0] ?? "";
  if (plumeLine.test(first)) return "plume";
  if (awditLine.test(first)) return "awdit";
  const [, opening] = /^[\s[(]*(?:#[\w.]+\s*)?\{\s*([":])/.exec(withoutRemarks(text)) ?? [];
  if (opening === ":") return "edn";
  if (opening !== undefined) return objectsOf(text);
  if (/^(\[\s*\]|\(\s*\))$/.test(first)) return "edn";
  if (lines.some((line) => jepsenLine.test(line))) return "jepsen-log";
  if (first === "" || lines.some((line) => /\bjepsen\.\w/.test(line))) return "jepsen-log";
  const known = Object.keys(formats).join(", ");
  throw new FormatError(1, `found ${quoted(first)}, expected a history in one of ${known}`);
}

/** The lines at the beginning that are neither empty nor a remark. */
const firstLines = (text: string): readonly string[] =>
  text
    .slice(0, enough)
    .replaceAll(colorCode, "")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith(";"));

const withoutRemarks = (text: string): string => text.slice(0, enough).replaceAll(/^\s*;.*$/gm, "");

/** Whose JSON it is: the names of the first object tell, in whatever order they stand. */
function objectsOf(text: string): "quorate" | "etcd" | "json" {
  const reader = new DatumReader(text);
  try {
    if (reader.peek() === "[") reader.step();
    const first = reader.read();
    if (!isMap(first)) return "json";
    if (first.has("Input") || first.has("Responses")) return "etcd";
    // Ours names clients where others have processes: a line without its case is damaged, not theirs.
    return first.has("case") || (first.has("client") && first.has("request")) ? "quorate" : "json";
  } catch {
    return text.startsWith('{"case":') ? "quorate" : "json";
  }
}
