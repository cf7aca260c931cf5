import type { Scratch } from "./scratch.ts";

/** Creates an in-memory `Scratch` that reports how much of it has been used. */
export function scratchInMemory(held: number): Scratch & { readonly taken: number } {
  const pieces = new Map<number, Uint8Array>();
  let end = 0;
  return {
    held,
    get taken() {
      return end;
    },
    append(bytes) {
      pieces.set(end, bytes.slice());
      end += bytes.length;
      return end - bytes.length;
    },
    read: (from, into) => into.set(pieces.get(from)!),
  };
}
