import { randomBytes } from "node:crypto";
import { closeSync, openSync, readSync, unlinkSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { isMainThread } from "node:worker_threads";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import { describeSystemError, UsageError } from "../usage-error.ts";

/** Scratch space in a temporary file, which is created on first use. */
export interface ScratchFile extends Scratch {
  /** Releases the disk space. */
  close(): void;
}

/**
 * The number of operations to keep in memory, about 250 MB. Reading them back from the file is
 * several times slower, so only a run that would not fit otherwise should do that.
 */
const held = 1 << 20;

/** A run that has written this many bytes of scratch data is long enough to need a smaller heap. */
const longRunBytes = 1 << 24;

/**
 * The file is unlinked as soon as it is created, so that nothing remains however the program exits.
 * `append` throws a UsageError if the file cannot be written.
 */
export function scratchFile(): ScratchFile {
  let file: number | undefined;
  let end = 0;
  return {
    held,
    append(bytes) {
      const start = end;
      try {
        file ??= openUnlinkedFile();
        for (let done = 0; done < bytes.length; ) {
          done += writeSync(file, bytes, done, bytes.length - done, start + done);
        }
      } catch (error) {
        throw new UsageError(
          `cannot write temporary data for a long run to ${tmpdir()}: ${describeSystemError(error)}; free up space there, or set TMPDIR to another folder`,
        );
      }
      end += bytes.length;
      if (start < longRunBytes && end >= longRunBytes) limitHeapGrowth();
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
 * By default, V8 lets the heap grow to four times the live data before it collects garbage. The flag
 * applies to the whole process, so a worker thread, such as a test's, must not set it.
 */
function limitHeapGrowth(): void {
  if (isMainThread) setFlagsFromString("--heap-growing-percent=40");
}

function openUnlinkedFile(): number {
  const path = join(tmpdir(), `quorate-${randomBytes(8).toString("hex")}`);
  const file = openSync(path, "wx+", 0o600);
  unlinkSync(path);
  return file;
}
