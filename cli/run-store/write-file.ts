import {
  accessSync,
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fsyncSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { dirname } from "node:path";
import { isSystemError } from "../usage-error.ts";
import { clearLeftovers, hiddenPlace } from "./temp-paths.ts";

export type Pieces = Iterable<string | Uint8Array>;

interface WriteOptions {
  /** "wx": there must be none yet. */
  readonly flag: "wx" | "w";
  /** Whether it must outlast a power cut from now on. */
  readonly synced?: true;
}

export function writePieces(path: string, pieces: Pieces, { flag, synced }: WriteOptions): void {
  const file = openSync(path, flag);
  try {
    for (const bytes of gathered(pieces)) {
      // One call may write less than all it is given.
      for (let done = 0; done < bytes.length; ) done += writeSync(file, bytes, done);
    }
    if (synced) fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/**
 * Puts a file into place in one step: one of this name is whole, the earlier or the new one.
 *
 * @throws Error of the system when the disk refuses; nothing has changed then
 */
export function replaceFile(path: string, pieces: Pieces): void {
  const target = existsSync(path) ? realpathSync(path) : path;
  const folder = dirname(target);
  // Devices and pipes are written into; so is a file in a folder that takes no others.
  if (existsSync(target) && !(statSync(target).isFile() && isWritable(folder))) {
    return writePieces(target, pieces, { flag: "w" });
  }
  const hidden = hiddenPlace(folder);
  try {
    clearLeftovers(folder);
    writePieces(hidden, pieces, { flag: "wx", synced: true });
    moveOver(hidden, target);
  } finally {
    rmSync(hidden, { force: true });
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function moveOver(hidden: string, target: string): void {
  try {
    renameSync(hidden, target);
  } catch (error) {
    // A single file that was lent to a container cannot be exchanged for another.
    if (!isSystemError(error) || error.code !== "EBUSY") throw error;
    copyFileSync(hidden, target);
  }
}

/** Lines gathered into pieces that are worth a call to the system. */
function* gathered(contents: Pieces): Generator<Uint8Array> {
  let text = "";
  for (const piece of contents) {
    if (typeof piece === "string") text += piece;
    if (text !== "" && (typeof piece !== "string" || text.length > 1 << 16)) {
      yield Buffer.from(text);
      text = "";
    }
    if (typeof piece !== "string") yield piece;
  }
  if (text !== "") yield Buffer.from(text);
}
