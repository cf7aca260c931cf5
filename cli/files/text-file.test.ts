import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import test from "ava";
import { readText, readTextChunks } from "./text-file.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-text-"));
test.after.always(() => rmSync(folder, { recursive: true }));

let files = 0;
const fileOf = (content: Uint8Array | string): string => {
  files += 1;
  const path = join(folder, `${files}.txt`);
  writeFileSync(path, content);
  return path;
};

const text = "time,key\n1,Müller\n2,שלום\n3,日本\n";

const read = (content: Uint8Array | string): string => readText(fileOf(content));

const utf16 = (content: string) => Buffer.from(content, "utf16le");
const utf32 = (content: string) =>
  Buffer.from(Uint32Array.from(content, (character) => character.codePointAt(0)!).buffer);

test("UTF-8 is read with or without a byte order mark, and UTF-16LE with one", (t) => {
  for (const content of [text, `\uFEFF${text}`, utf16(`\uFEFF${text}`)]) t.is(read(content), text);
});

test("a character can span two chunks of a file", (t) => {
  for (const before of [65_533, 65_534, 65_535]) {
    const long = `${"a".repeat(before)}日本\n`;
    t.is(read(long), long);
  }
});

const encodingError = { message: "it is not UTF-8 text, so save it as UTF-8" };

test("every other encoding is rejected", (t) => {
  const ascii = "time,key\n1,a\n";
  for (const [name, content] of Object.entries({
    "a code page": Buffer.from("1,Müller\n", "latin1"),
    "a code page that starts like a byte order mark": Buffer.from("ÿ,ab", "latin1"),
    "a code page in the last byte": Buffer.from("1,café", "latin1"),
    "UTF-16LE without a mark": utf16(ascii),
    "UTF-16LE without a mark, after an empty line": utf16(`\n${ascii}`),
    "UTF-16BE without a mark": utf16(ascii).swap16(),
    "UTF-16BE": utf16(`\uFEFF${ascii}`).swap16(),
    "UTF-32LE": utf32(`\uFEFF${ascii}`),
    "UTF-32BE": utf32(`\uFEFF${ascii}`).swap32(),
  }))
    t.throws(() => read(content), encodingError, name);
});

test("a NUL in a value is no sign of another encoding", (t) => {
  t.is(read("time,key\n1,a\0b\n"), "time,key\n1,a\0b\n");
});

test("the only non-ASCII character can appear late in the file", (t) => {
  const late = `${"1,key\n".repeat(30_000)}2,Müller\n`;
  t.is(read(late), late);
  t.throws(() => read(Buffer.from(late, "latin1")), encodingError);
});

test("all kinds of line endings are recognized", (t) => {
  t.is(read(text.replaceAll("\n", "\r\n")), text);
  t.is(read(text.replaceAll("\n", "\r")), text);
});

test("gzip files with one or several members are decompressed", (t) => {
  t.is(read(gzipSync(text)), text);
  t.is(read(Buffer.concat([gzipSync(text), gzipSync(text)])), text + text);
  t.is(read(gzipSync(utf16(`\uFEFF${text}`))), text);
  // The first of the two members ends exactly at a chunk boundary.
  const stored = gzipSync("a".repeat(65_536 - 23), { level: 0 });
  const padded = Buffer.concat([stored, gzipSync(text)]);
  t.is(stored.length, 65_536);
  t.true(read(padded).endsWith(text));
});

test("a binary file is rejected with its type", (t) => {
  const refusal = (content: Uint8Array | string) => t.throws(() => read(content)).message;
  t.is(
    refusal("PK\u0003\u0004…"),
    "it is a ZIP archive or an Excel workbook; expected text, such as CSV",
  );
  const packed = gzipSync(text);
  t.is(refusal(packed.subarray(0, -9)), "the gzip file is truncated");
  packed[packed.length - 6]! ^= 1;
  t.regex(refusal(packed), /^the gzip data is corrupt: /);
});

test("a file is streamed instead of being loaded whole", (t) => {
  const lengths = [...readTextChunks(fileOf("a line\n".repeat(100_000)))].map(
    (piece) => piece.length,
  );
  t.true(lengths.length > 5);
  t.true(Math.max(...lengths) <= 1 << 16);
});
