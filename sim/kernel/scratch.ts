/**
 * Append-only external storage to which a long run spills data that it will read again. The kernel
 * has no file access, so the caller provides it.
 */
export interface Scratch {
  /** The number of items that a collection may keep in memory before it spills older ones. */
  readonly held: number;
  /** Appends the bytes and returns their offset. */
  append(bytes: Uint8Array): number;
  /** Fills `into` with the bytes stored at offset `from`. */
  read(from: number, into: Uint8Array): void;
}
