/**
 * A lock that gives one command exclusive use of a folder. The lock file contains a heartbeat
 * counter. A separate thread increments it, because the main thread may be busy for minutes. If the
 * counter stops, the lock's owner was killed.
 */

import { randomUUID } from "node:crypto";
import { lstatSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Worker } from "node:worker_threads";
import { isObject, tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { isSystemError } from "../process/usage-error.ts";
import { tryReadFile } from "./folders.ts";
import { createTempPath, currentProcess, hasEnded, type WriterProcess } from "./temp-paths.ts";

export interface Lock {
  release(): void;
}

const heartbeatMs = 250;
const pollMs = 25;
/** How long to wait for a heartbeat on a possibly busy machine. */
const staleAfterMs = 3_000;

/** The heartbeat thread is plain JavaScript, so that it does not have to load the program. */
const heartbeatScript = `
const { closeSync, openSync, readFileSync, writeSync } = require("node:fs");
const { workerData: { path, holder, heartbeatMs } } = require("node:worker_threads");
let count = 0;
setInterval(() => {
  try {
    const file = openSync(path, "r+");
    try {
      if (readFileSync(file, "utf8").includes(holder.id))
        writeSync(file, JSON.stringify({ ...holder, count: ++count }), 0);
    } finally {
      closeSync(file);
    }
  } catch {}
}, heartbeatMs);
`;

/** Locks the folder. If it is already locked, returns the process that holds the lock. */
export function lockFolder(folder: string, lockName: string): Lock | WriterProcess {
  const path = join(folder, lockName);
  const holder = { tool: "quorate", is: "lock", ...currentProcess, id: randomUUID() };
  for (;;) {
    try {
      writeFileSync(path, JSON.stringify({ ...holder, count: 0 }), { flag: "wx" });
      break;
    } catch (error) {
      if (!isSystemError(error) || error.code !== "EEXIST") throw error;
    }
    const currentHolder = findLiveHolder(path);
    if (currentHolder !== undefined) return currentHolder;
  }
  const workerData = { path, holder, heartbeatMs };
  const heartbeatThread = new Worker(heartbeatScript, { eval: true, execArgv: [], workerData });
  heartbeatThread.unref();
  return {
    release() {
      void heartbeatThread.terminate();
      // Another process may have taken the lock while this one was suspended.
      if (readLockFile(path).includes(holder.id)) rmSync(path, { force: true });
    },
  };
}

/** Runs `work` once no other command is moving files into the folder. Calls cannot be nested. */
export function withWriteLock(folder: string, work: () => void): void {
  for (;;) {
    const lock = lockFolder(folder, ".quorate-write.lock");
    if ("pid" in lock) continue;
    try {
      return work();
    } finally {
      lock.release();
    }
  }
}

/** True if the file is a lock, even one whose writer was killed after a few bytes. */
export function isLockFile(path: string): boolean {
  const beginning = '{"tool":"quorate"';
  return beginning.startsWith(readLockFile(path).slice(0, beginning.length));
}

/** Waits for a heartbeat. Returns undefined if the lock is released, or was stale and is removed. */
function findLiveHolder(path: string): WriterProcess | undefined {
  const lockContent = readLockFile(path);
  const holder = parseHolder(lockContent);
  for (let waited = 0; waited < staleAfterMs && !(holder && hasEnded(holder)); waited += pollMs) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pollMs);
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return undefined;
    const content = readLockFile(path);
    if (content !== lockContent) return parseHolder(content);
  }
  if (readLockFile(path) === lockContent) removeStaleLock(path, lockContent);
  return undefined;
}

/**
 * Removes a stale lock. If another process has just replaced it with a live lock, restores that
 * lock.
 */
function removeStaleLock(path: string, lockContent: string): void {
  const tempPath = createTempPath(dirname(path));
  try {
    renameSync(path, tempPath);
  } catch (error) {
    if (isSystemError(error) && error.code === "ENOENT") return;
    throw error;
  }
  if (readLockFile(tempPath) === lockContent) rmSync(tempPath, { force: true });
  else renameSync(tempPath, path);
}

const readLockFile = (path: string): string => tryReadFile(path) ?? "";

function parseHolder(content: string): WriterProcess | undefined {
  const lock = tryParseJson(content);
  const isValid = isObject(lock) && typeof lock.host === "string" && typeof lock.pid === "number";
  return isValid ? { host: String(lock.host), pid: Number(lock.pid) } : undefined;
}
