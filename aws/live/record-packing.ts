import { createRequire } from "node:module";
import type { RecordCodec } from "../../sim/systems/dynamodb/streams/packed-records.ts";

/** Unlike node:zlib, pako gives the same bytes on every machine. Few runs need it. */
const loadPako = (): typeof import("pako") => createRequire(import.meta.url)("pako");

/** Compresses old stream records, which programs rarely read again. */
export const packing: RecordCodec = {
  // A Latin-1 string has one character per byte, so it takes no more memory than the bytes.
  pack: (data) =>
    Buffer.from(loadPako().deflateRaw(JSON.stringify(data), { level: 1 })).toString("latin1"),
  unpack: (text) =>
    JSON.parse(loadPako().inflateRaw(Buffer.from(text, "latin1"), { toText: true })),
};
