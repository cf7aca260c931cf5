/**
 * Identifies the process that writes a temporary path. Files and folders are written under a hidden
 * temporary name and renamed when complete. That name includes the writer, so a later process can
 * remove what a killed one left behind.
 */

import { randomBytes } from "node:crypto";
import { lstatSync, readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join, sep } from "node:path";
import { kill, pid } from "node:process";

export interface WriterProcess {
  readonly host: string;
  readonly pid: number;
}

export const currentProcess: WriterProcess = { host: hostname().replaceAll(/[^\w.]/g, "_"), pid };

const tempNamePattern = /^\.quorate-(?:(\w[\w.]*)-(\d+)-)?[0-9a-f]{12}$/;

export const createTempPath = (folder: string): string =>
  join(
    folder,
    `.quorate-${currentProcess.host}-${currentProcess.pid}-${randomBytes(6).toString("hex")}`,
  );

/** True for a temporary path, and for the files in it. */
export const isTempPath = (path: string): boolean =>
  path.split(sep).some((name) => tempNamePattern.test(name));

/** Removes the temporary files that killed processes left in the folder. */
export function clearLeftovers(folder: string): void {
  for (const path of findLeftovers(folder)) {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch {
      // The file may belong to another user, whose next run can remove it.
    }
  }
}

/** Lists the temporary paths whose writer has exited or that are more than a day old. */
const findLeftovers = (folder: string): readonly string[] =>
  listFolder(folder).flatMap((name) => {
    const [whole, host, id] = tempNamePattern.exec(name) ?? [];
    if (whole === undefined) return [];
    const path = join(folder, name);
    const isDead = host !== undefined && hasEnded({ host, pid: Number(id) });
    return isDead || isOld(path) ? [path] : [];
  });

/** Returns no names for a folder that cannot be read, which may still be writable. */
export function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/**
 * Whether the process has exited. Always false for a process on another host, because its state is
 * unknown.
 */
export function hasEnded({ host, pid: id }: WriterProcess): boolean {
  if (host !== currentProcess.host) return false;
  try {
    return !kill(id, 0);
  } catch (error) {
    return error instanceof Error && "code" in error && error.code === "ESRCH";
  }
}

const day = 86_400_000;

function isOld(path: string): boolean {
  const written = lstatSync(path, { throwIfNoEntry: false })?.mtimeMs;
  return written !== undefined && Date.now() - written > day;
}
