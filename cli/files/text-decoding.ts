import { isAscii, isUtf8 } from "node:buffer";
import { createRequire } from "node:module";

// Most files are ASCII and need neither library, so they are loaded on demand.
const require = createRequire(import.meta.url);
const loadChardet = (): typeof import("chardet") => require("chardet");
const loadIconv = (): typeof import("iconv-lite") => require("iconv-lite");

/**
 * Decodes bytes as UTF-8, UTF-16 or a legacy code page, detecting the encoding. A byte order mark
 * (BOM) is optional and is removed.
 *
 * @param pieces chunks of the file; the first must hold at least a few lines if the file has that
 * many
 * @param remark receives any assumption about the encoding, phrased to follow "FILE: "
 */
export function* decodeText(
  pieces: Iterable<Uint8Array>,
  remark: (sentence: string) => void,
): Generator<string> {
  let decoder: Decoder | undefined;
  let isFirst = true;
  for (const piece of pieces) {
    if (decoder === undefined) {
      const encoding =
        (isFirst ? detectFromFirstChunk(piece) : undefined) ?? detectFromContent(piece);
      if (encoding !== undefined) {
        decoder = loadIconv().getDecoder(encoding.name);
        if (encoding.remark !== undefined) remark(encoding.remark);
      }
    }
    isFirst = false;
    // The candidate encodings agree on ASCII, so detection waits for the first non-ASCII byte.
    const text = decoder?.write(Buffer.from(piece)) ?? Buffer.from(piece).toString("latin1");
    if (text !== "") yield text;
  }
  const trailingText = decoder?.end();
  if (trailingText) yield trailingText;
}

type Decoder = ReturnType<ReturnType<typeof loadIconv>["getDecoder"]>;

interface Encoding {
  readonly name: string;
  readonly remark?: string;
}

const byteOrderMarks: readonly (readonly [mark: readonly number[], name: string])[] = [
  [[0xef, 0xbb, 0xbf], "utf-8"],
  [[0xff, 0xfe, 0, 0], "utf-32le"],
  [[0, 0, 0xfe, 0xff], "utf-32be"],
  [[0xff, 0xfe], "utf-16le"],
  [[0xfe, 0xff], "utf-16be"],
];

function detectFromFirstChunk(piece: Uint8Array): Encoding | undefined {
  const bom = byteOrderMarks.find(([mark]) => mark.every((byte, index) => piece[index] === byte));
  return bom === undefined ? detectUtf16WithoutBom(piece) : { name: bom[1] };
}

/**
 * Detects UTF-16 without a BOM. In UTF-16, every other byte of separators, digits and line ends is
 * zero, so the zero bytes are frequent and nearly all at even or at odd offsets.
 */
function detectUtf16WithoutBom(piece: Uint8Array): Encoding | undefined {
  const zeros = [0, 0];
  const length = Math.min(piece.length, 4_096);
  for (let at = 0; at < length; at += 1) if (piece[at] === 0) zeros[at % 2]! += 1;
  const [even = 0, odd = 0] = zeros;
  if (Math.max(even, odd) < length / 10 || Math.min(even, odd) > length / 100) return undefined;
  return { name: odd > even ? "utf-16le" : "utf-16be" };
}

/** Returns undefined if the chunk contains only ASCII. */
function detectFromContent(piece: Uint8Array): Encoding | undefined {
  if (isAscii(piece)) return undefined;
  // The chunk may end in the middle of a character, so up to three trailing bytes are ignored.
  for (let cut = 0; cut < 4; cut += 1) {
    if (isUtf8(piece.subarray(0, piece.length - cut))) return { name: "utf-8" };
  }
  const likely = loadChardet()
    .analyse(piece)
    .find(({ name }) => loadIconv().encodingExists(name))?.name;
  if (likely === "UTF-8") {
    return { name: "utf-8", remark: "some of its characters are not valid UTF-8" };
  }
  // Text that is detected as Latin-1 is usually Windows-1252, which has more characters.
  const name = likely === undefined || likely === "ISO-8859-1" ? "windows-1252" : likely;
  return {
    name,
    remark: `it is not UTF-8 and was read as ${name}; if names look wrong, save it as UTF-8`,
  };
}
