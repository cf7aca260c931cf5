import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import test from "ava";
import iconv from "iconv-lite";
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

/** Returns the decoded text and any remarks about it. */
const read = (content: Uint8Array | string) => {
  const remarks: string[] = [];
  const found = readText(fileOf(content), { onRemark: (sentence) => remarks.push(sentence) });
  return { text: found, remarks };
};

for (const encoding of ["utf-8", "utf-16le", "utf-16be", "utf-32le"]) {
  test(`${encoding} is read with a byte order mark`, (t) => {
    t.deepEqual(read(iconv.encode(text, encoding, { addBOM: true })), { text, remarks: [] });
  });
}

for (const encoding of ["utf-8", "utf-16le", "utf-16be"]) {
  test(`${encoding} is read without a byte order mark`, (t) => {
    t.deepEqual(read(iconv.encode(text, encoding, { addBOM: false })), { text, remarks: [] });
  });
}

test("a character can span two chunks of a file", (t) => {
  for (const before of [65_533, 65_534, 65_535]) {
    const long = `${"a".repeat(before)}日本\n`;
    t.is(read(long).text, long);
  }
});

test("a code page is detected and reported", (t) => {
  const russian = "время,ключ\n1,привет как дела\n2,до свидания и спасибо за всё\n".repeat(5);
  const found = read(iconv.encode(russian, "windows-1251"));
  t.is(found.text, russian);
  t.deepEqual(found.remarks, [
    "it is not UTF-8 and was read as windows-1251; if names look wrong, save it as UTF-8",
  ]);
});

test("the only non-ASCII character can appear late in the file", (t) => {
  const late = `${"1,key\n".repeat(30_000)}2,Müller\n`;
  t.is(read(late).text, late);
  const { text: found, remarks } = read(iconv.encode(late, "windows-1252"));
  t.is(found, late);
  t.is(remarks.length, 1);
});

test("all kinds of line endings are recognized", (t) => {
  t.is(read(text.replaceAll("\n", "\r\n")).text, text);
  t.is(read(text.replaceAll("\n", "\r")).text, text);
});

test("gzip files with one or several members are decompressed", (t) => {
  t.is(read(gzipSync(text)).text, text);
  t.is(read(Buffer.concat([gzipSync(text), gzipSync(text)])).text, text + text);
  t.is(read(gzipSync(iconv.encode(text, "utf-16le", { addBOM: true }))).text, text);
  // The first of the two members ends exactly at a chunk boundary.
  const stored = gzipSync("a".repeat(65_536 - 23), { level: 0 });
  const padded = Buffer.concat([stored, gzipSync(text)]);
  t.is(stored.length, 65_536);
  t.true(read(padded).text.endsWith(text));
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
