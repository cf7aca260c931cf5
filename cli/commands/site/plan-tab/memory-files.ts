/**
 * The files that a user has dropped on the playground. In the browser bundle this module replaces
 * `node:fs`, so that the command line's own readers parse them.
 */

import type { DroppedFile } from "../../../../reports/browser/plan-tab-request.ts";

let files: readonly DroppedFile[] = [];
const unread = new Map<number, Uint8Array>();
let lastDescriptor = 0;

/** Calls `read` with the files in the root directory. */
export function withFiles<Result>(dropped: readonly DroppedFile[], read: () => Result): Result {
  files = dropped;
  try {
    return read();
  } finally {
    files = [];
    unread.clear();
  }
}

export function readFileSync(path: string): Uint8Array {
  const file = files.find(({ name }) => path === name || path === `/${name}`);
  if (file !== undefined) return file.bytes;
  throw new RangeError("the playground can read only the files that you drop on it");
}

export function openSync(path: string): number {
  lastDescriptor += 1;
  unread.set(lastDescriptor, readFileSync(path));
  return lastDescriptor;
}

export function readSync(descriptor: number, into: Uint8Array): number {
  const rest = unread.get(descriptor)!;
  const chunk = rest.subarray(0, into.length);
  into.set(chunk);
  unread.set(descriptor, rest.subarray(chunk.length));
  return chunk.length;
}

export function closeSync(descriptor: number): void {
  unread.delete(descriptor);
}

export const readdirSync = (): readonly { readonly name: string; isDirectory(): boolean }[] =>
  files.map(({ name }) => ({ name, isDirectory: () => false }));
