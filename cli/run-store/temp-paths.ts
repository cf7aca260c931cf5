/**
 * Files and folders are written in a hidden place beside their own, and appear when they are whole. The
 * place's name says whose it is: what a killed program left there, the next one clears away.
 */

import { randomBytes } from "node:crypto";
import { lstatSync, readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { kill, pid } from "node:process";

export interface Writer {
  readonly host: string;
  readonly pid: number;
}

/** This process. */
export const self: Writer = { host: hostname().replaceAll(/[^\w.]/g, "_"), pid };

const form = /^\.quorate-(?:(\w[\w.]*)-(\d+)-)?[0-9a-f]{12}$/;

/** A path in this folder that nobody else uses. */
export const hiddenPlace = (folder: string): string =>
  join(folder, `.quorate-${self.host}-${self.pid}-${randomBytes(6).toString("hex")}`);

/** Takes away what killed writers left in this folder. */
export function clearLeftovers(folder: string): void {
  for (const path of leftoversIn(folder)) {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch {
      // Somebody else's: they may do it.
    }
  }
}

export const leftoversIn = (folder: string): readonly string[] =>
  namesIn(folder).flatMap((name) => {
    const [whole, host, id] = form.exec(name) ?? [];
    if (whole === undefined) return [];
    const path = join(folder, name);
    const isDead = host !== undefined && hasEnded({ host, pid: Number(id) });
    return isDead || isOld(path) ? [path] : [];
  });

/** None in a folder that may be written but not read. */
function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/** False also for processes of other machines, of which nothing is known. */
export function hasEnded({ host, pid: id }: Writer): boolean {
  if (host !== self.host) return false;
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
