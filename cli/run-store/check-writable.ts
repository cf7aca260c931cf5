/**
 * Tried before a command works, as nobody should wait for what cannot be kept. Each throws the system's
 * error where it refuses, and leaves no trace.
 */

import { closeSync, existsSync, mkdirSync, openSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { hiddenPlace } from "./temp-paths.ts";
import { writePieces } from "./write-file.ts";

/** Less than any run takes: a disk without it is full. */
const least = 1 << 16;

/** Whether files can be written into a folder that is there or will be made. */
export function tryFolder(folder: string): void {
  let existing = folder;
  while (!existsSync(existing)) existing = dirname(existing);
  const hidden = hiddenPlace(existing);
  mkdirSync(hidden);
  try {
    writePieces(join(hidden, "room"), [new Uint8Array(least)], { flag: "wx" });
  } finally {
    rmSync(hidden, { recursive: true, force: true });
  }
}

/** Whether this file can be written, or written over. */
export function tryFile(path: string): void {
  if (existsSync(path)) closeSync(openSync(path, "r+"));
  else tryFolder(dirname(path));
}
