/**
 * One sweep or server at a time uses a folder. Its lock has a number that a thread of its own counts up, as the
 * sweep itself may judge for minutes without a pause; a lock whose number stands still is a killed sweep's.
 */

import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { isObject, jsonIn } from "../../../scenarios/inputs/parsing.ts";
import { hasEnded, hiddenPlace, self, type Writer } from "../../run-store/temp-paths.ts";

export interface Lock {
  /** Gives the folder back. */
  release(): void;
}

/** ms between two counts, and how long a standing number is watched: machines can be busy. */
const [beat, patience] = [250, 3_000];

/** Plain JavaScript: a thread that only counts must not load the program. */
const counting = `
const { writeFileSync } = require("node:fs");
const { workerData: { path, holder, beat } } = require("node:worker_threads");
let count = 0;
setInterval(() => {
  try {
    writeFileSync(path, JSON.stringify({ ...holder, count: ++count }), { flag: "r+" });
  } catch {}
}, beat);
`;

/** @returns who has the folder, if somebody has */
export async function lockFolder(folder: string, lockName = "sweep.lock"): Promise<Lock | Writer> {
  const path = join(folder, lockName);
  const holder = { tool: "quorate", is: "lock", ...self };
  for (;;) {
    try {
      writeFileSync(path, JSON.stringify({ ...holder, count: 0 }), { flag: "wx" });
      break;
    } catch (error) {
      if (!(error instanceof Error && "code" in error && error.code === "EEXIST")) throw error;
    }
    const seen = contentOf(path);
    const other = holderIn(seen);
    const isDead = other !== undefined && hasEnded(other);
    if (!isDead && (await isCounting(path, seen))) return other ?? self;
    takeAway(path, seen);
  }
  const workerData = { path, holder, beat };
  const counter = new Worker(counting, { eval: true, execArgv: [], workerData });
  counter.unref();
  return {
    release() {
      void counter.terminate();
      rmSync(path, { force: true });
    },
  };
}

async function isCounting(path: string, seen: string): Promise<boolean> {
  for (let waited = 0; waited < patience; waited += beat) {
    await wait(beat);
    if (contentOf(path) !== seen) return true;
  }
  return false;
}

/** Another sweep may have done so just now, and have the folder: then its lock goes back. */
function takeAway(path: string, seen: string): void {
  const hidden = hiddenPlace(dirname(path));
  try {
    renameSync(path, hidden);
  } catch {
    return;
  }
  if (contentOf(hidden) === seen) rmSync(hidden, { force: true });
  else renameSync(hidden, path);
}

function contentOf(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}

function holderIn(content: string): Writer | undefined {
  const lock = jsonIn(content);
  const isOurs = isObject(lock) && typeof lock.host === "string" && typeof lock.pid === "number";
  return isOurs ? { host: String(lock.host), pid: Number(lock.pid) } : undefined;
}
