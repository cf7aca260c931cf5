/**
 * Tells the user's own code from code that came with a received run. A sender can write anything
 * into the run's folder, so the evidence is a record in the user's state directory.
 */

import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { filePath, isCodeFile } from "../catalog/user-scenario/path.ts";
import { listSourceFiles } from "../catalog/user-scenario/source-files.ts";
import { isSystemError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";

/** Call this after storing a run of a scenario that the user named. */
export function recordOwnCode(io: Io, scenario: string, runFile: string): void {
  const code = resolve(io.directory, filePath(scenario));
  try {
    if (!isCodeFile(code) || !isInRunFolder(code, runFile)) return;
    const record = locateRecord(io, runFile);
    mkdirSync(dirname(record), { recursive: true, mode: 0o700 });
    writeFileSync(record, formatRecord(runFile, code));
  } catch (error) {
    // Without the record, a replay asks for --scenario.
    if (!isSystemError(error)) throw error;
  }
}

export function isReceivedCode(io: Io, code: string, runFile: string): boolean {
  if (!isInRunFolder(code, runFile)) return false;
  const record = locateRecord(io, runFile);
  return !existsSync(record) || readFileSync(record, "utf8") !== formatRecord(runFile, code);
}

function locateRecord({ environment }: Io, runFile: string): string {
  const { XDG_STATE_HOME, LOCALAPPDATA } = environment;
  const state = XDG_STATE_HOME || LOCALAPPDATA || join(homedir(), ".local", "state");
  const name = createHash("sha256").update(realpathSync(runFile)).digest("hex");
  return join(state, "quorate", "own-code", name);
}

/**
 * A sender cannot choose a file's change time, so unpacking over the run voids its record. The code
 * may change, because users replay a failure to test their fix.
 */
function formatRecord(runFile: string, code: string): string {
  const { ino, ctimeNs } = statSync(runFile, { bigint: true });
  return `${ino} ${ctimeNs} ${realpathSync(code)}\n`;
}

/** Unlike a path, this does not depend on symbolic links or letter case. */
function identify(folder: string): string {
  const { ino, birthtimeNs } = statSync(folder, { bigint: true });
  return `${ino}:${birthtimeNs}`;
}

/** True if the code or one of its imports is below the run's folder, as written or through links. */
function isInRunFolder(code: string, runFile: string): boolean {
  if (!existsSync(code) || !statSync(code).isFile()) return false;
  const withTarget = (path: string) => [path, realpathSync(path)];
  const folders = withTarget(runFile).map((path) => identify(dirname(path)));
  const isInside = (path: string): boolean =>
    path !== dirname(path) &&
    (folders.includes(identify(dirname(path))) || isInside(dirname(path)));
  return withTarget(code).flatMap(listSourceFiles).flatMap(withTarget).some(isInside);
}
