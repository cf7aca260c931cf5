/** Reads a user's text file, accepting gzip, UTF-8, PowerShell's UTF-16 and any line endings. */

import { closeSync, openSync, readSync } from "node:fs";
import { decodeText } from "../../aws/files/text-decoding.ts";
import { decompress } from "./decompression.ts";

export interface TextFileOptions {
  readonly onBytes?: (bytes: Uint8Array) => void;
}

/**
 * Reads a file's text in chunks, with line endings unchanged.
 *
 * @throws Error (a RangeError if the file is not text) whose `describeSystemError` text can follow
 * "cannot read FILE: "
 */
export function readTextChunks(path: string, options: TextFileOptions = {}): Generator<string> {
  const { onBytes = () => {} } = options;
  return decodeText(readDecompressed(path, onBytes));
}

const readDecompressed = (path: string, onBytes: (bytes: Uint8Array) => void) =>
  coalesceFirstChunk(decompress(coalesceFirstChunk(readByteChunks(path, onBytes))));

/** Reads a whole file into memory and converts all line endings to line feeds. */
export function readText(
  path: string,
  options: TextFileOptions & { readonly maxCharacters?: number } = {},
): string {
  return joinWithLineFeeds(readTextChunks(path, options), options.maxCharacters);
}

interface ReadModeDetectors {
  /** True if a file that starts with these bytes is binary, and should be returned as bytes. */
  isBinary?(beginning: Uint8Array): boolean;
  /** True if a text that starts like this should be read in chunks, with line endings unchanged. */
  shouldReadInChunks(beginning: string): boolean;
}

/** Reads a file as bytes, as text chunks or as one string, depending on how it starts. */
export function readInDetectedMode(
  path: string,
  { isBinary = () => false, shouldReadInChunks }: ReadModeDetectors,
  { onBytes = () => {} }: TextFileOptions = {},
  watchText = (text: Generator<string>) => text,
): string | Uint8Array | Iterable<string> {
  const chunks = readDecompressed(path, onBytes);
  const first = chunks.next();
  if (first.done) return "";
  if (isBinary(first.value)) return Buffer.concat([first.value, ...chunks]);
  const text = watchText(decodeText(prepend(first.value, chunks)));
  let beginning = "";
  for (let next = text.next(); !next.done; next = text.next()) {
    beginning += next.value;
    if (beginning.length >= detectionLength) break;
  }
  const whole = prepend(beginning, text);
  return shouldReadInChunks(beginning) ? whole : joinWithLineFeeds(whole);
}

function* prepend<Chunk>(first: Chunk, rest: Iterable<Chunk>): Generator<Chunk> {
  yield first;
  yield* rest;
}

/** The number of characters that is enough to detect any format. */
const detectionLength = 20_000;

/**
 * The max size of a file that is read whole. Such a file needs more than three times its size in
 * memory while it is checked.
 */
const maxCharacters = 400_000_000;

export class TextLimitError extends RangeError {}

function joinWithLineFeeds(chunks: Iterable<string>, limit = maxCharacters): string {
  const all: string[] = [];
  let length = 0;
  for (const chunk of chunks) {
    length += chunk.length;
    if (length > limit) {
      throw new TextLimitError(`it exceeds the limit of ${limit / 1e6} million characters`);
    }
    all.push(chunk);
  }
  return all.join("").replace(/\r\n?/g, "\n");
}

const chunkSize = 1 << 16;

function* readByteChunks(
  path: string,
  onBytes: (bytes: Uint8Array) => void,
): Generator<Uint8Array> {
  const file = openSync(path, "r");
  try {
    for (;;) {
      const buffer = Buffer.allocUnsafe(chunkSize);
      const length = readSync(file, buffer);
      if (length === 0) return;
      const bytes = buffer.subarray(0, length);
      onBytes(bytes);
      yield bytes;
    }
  } finally {
    closeSync(file);
  }
}

/**
 * Yields the same bytes, but makes the first chunk large enough for format detection. A pipe may
 * deliver very small chunks.
 */
function* coalesceFirstChunk(chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  let first: Uint8Array[] | undefined = [];
  let length = 0;
  for (const chunk of chunks) {
    if (first === undefined) yield chunk;
    else {
      first.push(chunk);
      length += chunk.length;
      if (length < 4_096) continue;
      yield first.length === 1 ? chunk : Buffer.concat(first);
      first = undefined;
    }
  }
  if (first !== undefined && length > 0) yield Buffer.concat(first);
}
