/** Errors that come out of the user's own code, told with their file and line. */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { isAbsolute, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { codeOf } from "./code-of.ts";

/** "./mine.mjs:12: TypeError: …" for a file that could not be loaded; undefined: no line is known. */
export function mistakeIn(file: string, directory: string, error: unknown): string | undefined {
  return unreadable(file, directory, error) ?? ownMistake(error, directory);
}

/** The same for whatever was thrown later; undefined when no code of the user's had a part in it. */
export function ownMistake(error: unknown, directory: string): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const place = (error.stack ?? "").split("\n").map(placeIn).find(isOwn);
  return place && sentence(place, directory, error);
}

interface Place {
  readonly file: string;
  readonly line: string;
}

const sentence = ({ file, line }: Place, directory: string, error: Error): string =>
  `${shownFrom(directory, file)}:${line}: ${error.name}: ${firstWords(error.message)}`;

/** Compilers begin with "1 error:", and say on the next line where and which. */
const firstWords = (message: string): string => {
  const [first = "", second] = message.split("\n");
  return first.endsWith(":") && second !== undefined ? second.replace(/^.*?:\d+: /, "") : first;
};

const shownFrom = (directory: string, file: string): string => {
  const short = relative(directory, file);
  return short.startsWith("..") || isAbsolute(short) ? file : short;
};

/** "at f (file:///home/me/mine.mjs:12:5)", and "file:///home/me/mine.mjs:12" above an error. */
function placeIn(text: string): Place | undefined {
  const [, file = "", line = ""] =
    /((?:file:\/\/|\/|[A-Z]:\\)[^()]*?):(\d+)(?::|\)|$)/.exec(text) ?? [];
  if (file === "") return undefined;
  return { file: file.startsWith("file:") ? fileURLToPath(file) : file, line };
}

/** Everything that runs here is ours, a package's, Node's, or else the user's. */
const isOwn = (place: Place | undefined): place is Place =>
  place !== undefined &&
  !place.file.includes("node_modules") &&
  !ours.some((folder) => place.file.startsWith(folder)) &&
  existsSync(place.file);

const ours = ["cli", "properties", "reports", "scenarios", "sim"].map((name) =>
  fileURLToPath(new URL(`../../../${name}/`, import.meta.url)),
);

/** Node says where a file cannot be read only to whoever runs it, and not to whoever imports it. */
function unreadable(file: string, directory: string, error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  if (error.name === "SyntaxError" || error.message.startsWith("Parse error")) {
    for (const each of codeOf(file)) {
      const { status, stderr } = spawnSync(process.execPath, ["--check", each], {
        encoding: "utf8",
      });
      const place = status === 0 ? undefined : placeIn(stderr.split("\n")[0]!);
      const [, message = error.message] = /^SyntaxError: (.*)$/m.exec(stderr) ?? [];
      if (place !== undefined) return sentence(place, directory, new SyntaxError(message));
    }
  }
  const [, missing] = /^Cannot find (?:package|module) '([^']+)'/.exec(error.message) ?? [];
  if (missing === undefined) return undefined;
  const name = missing.startsWith("file:") ? fileURLToPath(missing) : missing;
  for (const each of codeOf(file)) {
    const lines = readFileSync(each, "utf8").split("\n");
    const line = lines.findIndex((text) => text.includes(name.split(/[/\\]/).at(-1)!)) + 1;
    const advice = /^[./]|^[A-Z]:/.test(name) ? "" : `, expected \`npm install ${name}\``;
    if (line > 0) return `${shownFrom(directory, each)}:${line}: cannot find ${name}${advice}`;
  }
  return undefined;
}
