import { EncodingError } from "../../scenarios/inputs/parsing.ts";

/**
 * Decodes UTF-8, or the UTF-16LE with a byte order mark that Windows PowerShell writes.
 *
 * @throws EncodingError for any other encoding
 */
export function* decodeText(chunks: Iterable<Uint8Array>): Generator<string> {
  let decoder: Decoder | undefined;
  for (const chunk of chunks) {
    const isFirst = decoder === undefined;
    const encoding = chunk[0] === 0xff && chunk[1] === 0xfe ? "utf-16le" : "utf-8";
    decoder ??= new TextDecoder(encoding, { fatal: true });
    const text = decodeChunk(decoder, chunk);
    // UTF-32, and UTF-16 without the mark, can decode without an error, but with NULs in the first line.
    if (isFirst && /^\n?[^\n]*\0/.test(text)) throw new EncodingError();
    yield text;
  }
  if (decoder) decodeChunk(decoder);
}

type Decoder = InstanceType<typeof TextDecoder>;

/** Without a chunk, this rejects a file that ends in the middle of a character. */
function decodeChunk(decoder: Decoder, chunk?: Uint8Array): string {
  try {
    return decoder.decode(chunk, { stream: chunk !== undefined });
  } catch {
    throw new EncodingError();
  }
}
