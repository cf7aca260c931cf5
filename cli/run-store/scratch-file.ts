import { randomBytes } from "node:crypto";
import { closeSync, openSync, readSync, unlinkSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import { systemReason, UsageError } from "../usage-error.ts";

/** Room in a temporary file, made when it is first of use. */
export interface ScratchFile extends Scratch {
  /** Gives the room back. */
  close(): void;
}

/** About 12 MB of operations. Many more would fragment the heap. */
const held = 1 << 15;

/**
 * The file has no name from the start, so that nothing of it is left however the program ends.
 *
 * @throws UsageError when the disk refuses
 */
export function scratchFile(): ScratchFile {
  let file: number | undefined;
  let end = 0;
  return {
    held,
    append(bytes) {
      const start = end;
      try {
        file ??= openNameless();
        for (let done = 0; done < bytes.length; ) {
          done += writeSync(file, bytes, done, bytes.length - done, start + done);
        }
      } catch (error) {
        throw new UsageError(
          `cannot put what a long run leaves into ${tmpdir()}: ${systemReason(error)}; expected room there, or TMPDIR to name a folder that has it`,
        );
      }
      end += bytes.length;
      return start;
    },
    read(from, into) {
      for (let done = 0; done < into.length; ) {
        done += readSync(file!, into, done, into.length - done, from + done);
      }
    },
    close() {
      if (file !== undefined) closeSync(file);
      [file, end] = [undefined, 0];
    },
  };
}

/**
 * V8 lets its heap grow to a multiple of what is in use before it clears up, and fragments it. A run so
 * long that it needs this file would take twice the memory for that, and hardly less time.
 */
const clearUpEarly = (): void => setFlagsFromString("--optimize-for-size");

function openNameless(): number {
  clearUpEarly();
  const path = join(tmpdir(), `quorate-${randomBytes(8).toString("hex")}`);
  const file = openSync(path, "wx+", 0o600);
  unlinkSync(path);
  return file;
}
