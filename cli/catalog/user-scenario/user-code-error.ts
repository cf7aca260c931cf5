/** Formats errors from the user's own code with their file and line. */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, isAbsolute } from "node:path";
import { fileURLToPath } from "node:url";
import { getRelativePath } from "../../../aws/files/portable-path.ts";
import { isUnsupportedError } from "../../../sim/kernel/assert.ts";
import { listSourceFiles } from "./source-files.ts";

/**
 * Describes why a file could not be loaded, as in "./mine.mjs:12: TypeError: …". Returns undefined
 * if the line is unknown.
 */
export function describeLoadError(
  file: string,
  directory: string,
  error: unknown,
): string | undefined {
  return (
    describeSyntaxOrImportError(file, directory, error) ?? describeUserCodeError(error, directory)
  );
}

/** Describes an error from the user's code. Returns undefined if the stack has no user code. */
export function describeUserCodeError(error: unknown, directory: string): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const location = (error.stack ?? "").split("\n").map(parseLocation).find(isUserCode);
  if (location !== undefined) return formatLocatedError(location, directory, error);
  return isUnsupportedError(error) ? error.message : undefined;
}

interface SourceLocation {
  readonly file: string;
  readonly line: string;
}

const formatLocatedError = (
  { file, line }: SourceLocation,
  directory: string,
  error: Error,
): string =>
  `${formatPath(directory, file)}:${line}: ${error.name}: ${extractSummaryLine(error.message)}`;

/**
 * Returns the line of a message that describes the error. Compilers print "1 error:" first and the
 * details on the next line.
 */
const extractSummaryLine = (message: string): string => {
  const [first = "", second] = message.split("\n");
  return first.endsWith(":") && second !== undefined ? second.replace(/^.*?:\d+: /, "") : first;
};

const formatPath = (directory: string, file: string): string => {
  const short = getRelativePath(directory, file);
  return short.startsWith("..") || isAbsolute(short) ? file : short;
};

/**
 * Parses a stack frame ("at f (file:///home/me/mine.mjs:12:5)") or an error header
 * ("file:///home/me/mine.mjs:12").
 */
function parseLocation(text: string): SourceLocation | undefined {
  const [, file = "", line = ""] =
    /((?:file:\/\/|\/|[A-Z]:\\)[^()]*?):(\d+)(?::|\)|$)/.exec(text) ?? [];
  if (file === "") return undefined;
  return { file: file.startsWith("file:") ? fileURLToPath(file) : file, line };
}

/** A file is user code if it does not belong to Quorate, an installed package or Node.js. */
const isUserCode = (location: SourceLocation | undefined): location is SourceLocation =>
  location !== undefined &&
  !location.file.includes("node_modules") &&
  !quorateFolders.some((folder) => location.file.startsWith(folder)) &&
  existsSync(location.file);

const quorateFolders = [
  "aws/async-code",
  "bundles",
  "cli",
  "properties",
  "reports",
  "scenarios",
  "sim",
].map((name) => fileURLToPath(new URL(`../../../${name}/`, import.meta.url)));

/**
 * Locates a syntax error or a missing import. Node.js reports the line of a syntax error only when
 * it runs the file directly, not on import. In TypeScript, the error's stack has the line.
 */
function describeSyntaxOrImportError(
  file: string,
  directory: string,
  error: unknown,
): string | undefined {
  if (!(error instanceof Error)) return undefined;
  if (error.name === "SyntaxError" || error.message.startsWith("Parse error")) {
    for (const each of listSourceFiles(file).filter((path) => !/\.[cm]?ts$/.test(path))) {
      const { status, stderr } = spawnSync(process.execPath, ["--check", each], {
        encoding: "utf8",
      });
      const location = status === 0 ? undefined : parseLocation(stderr.split(/\r?\n/)[0]!);
      const [, message = error.message] = /^SyntaxError: (.*)$/m.exec(stderr) ?? [];
      if (location !== undefined)
        return formatLocatedError(location, directory, new SyntaxError(message));
    }
  }
  const [, missing] = /^Cannot find (?:package|module) '([^']+)'/.exec(error.message) ?? [];
  if (missing === undefined) return undefined;
  const name = missing.startsWith("file:") ? fileURLToPath(missing) : missing;
  for (const each of listSourceFiles(file)) {
    const lines = readFileSync(each, "utf8").split("\n");
    const line = lines.findIndex((text) => text.includes(name.split(/[/\\]/).at(-1)!)) + 1;
    if (line > 0)
      return `${formatPath(directory, each)}:${line}: cannot find ${name}${adviseImport(name)}`;
  }
  return undefined;
}

function adviseImport(name: string): string {
  if (/^[./]|^[A-Z]:/.test(name)) {
    // The TypeScript compiler accepts `./a` and `./a.js` for a.ts, but Node needs the file's name.
    const stem = name.replace(/\.[cm]?js$/, "");
    const file = ["ts", "mts", "js", "mjs"].map((it) => `${stem}.${it}`).find(existsSync);
    return file === undefined ? "" : `; did you mean ${basename(file)}?`;
  }
  // This project is not published, so the registry's package of that name would be another one.
  return /^quorate(\/|$)/.test(name)
    ? "; run `npm install /path/to/quorate` with the path of its repository or tarball"
    : `; run \`npm install ${name}\``;
}
