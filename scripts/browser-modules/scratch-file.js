/** Replaces `cli/files/scratch-file.ts` in a browser, which has no temporary files. */

export const heldByReader = 1 << 15;

const maxBytes = 1 << 28;

/** @returns {import("../../sim/kernel/scratch.ts").Scratch} */
export function scratchFile(held = heldByReader) {
  let stored = new Uint8Array(0);
  let end = 0;
  return {
    held,
    append(bytes) {
      const start = end;
      end += bytes.length;
      if (end > maxBytes) {
        throw new RangeError("it needs more than 256 MB of memory; use the command line");
      }
      if (end > stored.length) {
        const larger = new Uint8Array(Math.min(maxBytes, 2 * end));
        larger.set(stored);
        stored = larger;
      }
      stored.set(bytes, start);
      return start;
    },
    read: (from, into) => into.set(stored.subarray(from, from + into.length)),
  };
}
