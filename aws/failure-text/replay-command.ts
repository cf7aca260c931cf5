/** Formats the shell command that runs the current test again with one seed. */

import { isAbsolute, relative } from "node:path";
import { isMainThread } from "node:worker_threads";
import { escapeControls } from "../calls/value-text.ts";
import { getRelativePath } from "../files/portable-path.ts";
import { findTestFile } from "./test-file.ts";

export interface TestProcess {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  /** True in a test runner's worker, whose own arguments do not start the test. */
  readonly isWorker: boolean;
  /** The running test file, if the runner names it. */
  readonly testFile: string | undefined;
}

function inspectProcess(): TestProcess {
  const { env, argv, execArgv } = process;
  const testFile = findTestFile();
  return { env, argv, execArgv, testFile, isWorker: !isMainThread || process.send !== undefined };
}

export function formatTestReplay(seed: number, current = inspectProcess()): string {
  const words = findTestCommand(current).map((word) =>
    isAbsolute(word) && !relative(".", word).startsWith("..") ? getRelativePath(".", word) : word,
  );
  return `QUORATE_SEED=${seed} ${formatShellWords(words)}`;
}

/** The flags of Node.js that change how a test is loaded. The others may belong to its runner. */
const loaderFlag = /^(-r$|--(import|require|loader|conditions|env-file|experimental-(?!test)))/;

function findTestCommand({ env, argv, execArgv, isWorker, testFile }: TestProcess): string[] {
  const runner = env.VITEST ? ["vitest", "run"] : env.JEST_WORKER_ID ? ["jest"] : undefined;
  if (runner === undefined && !isWorker && argv.length > 1) {
    const flags = execArgv.filter((word, index) =>
      loaderFlag.test(word.startsWith("-") ? word : (execArgv[index - 1] ?? "")),
    );
    return ["node", ...flags, ...argv.slice(1)];
  }
  // A package script is preferred, because it has the runner's flags.
  const script = env.npm_lifecycle_event;
  if (script !== undefined && script !== "npx") return ["npm", "run", script];
  if (runner === undefined) return ["npm", "test"];
  return ["npx", ...runner, ...(testFile === undefined ? [] : [testFile])];
}

/** Quotes words for a shell on one line. Control characters need the `$'…'` of bash and zsh. */
export const formatShellWords = (words: readonly string[]): string => words.map(quote).join(" ");

function quote(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  if (escapeControls(word) === word) return `'${word.replaceAll("'", "'\\''")}'`;
  const escapeByte = (byte: number): string => `\\x${byte.toString(16).padStart(2, "0")}`;
  const escaped = [...word].map((character) => {
    if (character === "'" || character === "\\") return `\\${character}`;
    if (character === "\n") return "\\n";
    if (escapeControls(character) === character) return character;
    return [...Buffer.from(character)].map(escapeByte).join("");
  });
  return `$'${escaped.join("")}'`;
}
