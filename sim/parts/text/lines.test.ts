import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { splitIntoLines } from "./lines.ts";

const linesOf = (...pieces: string[]): string[] => [...splitIntoLines(pieces)].flat();

test("LF, CRLF and CR each end a line, and the last line needs no terminator", (t) => {
  t.deepEqual(linesOf("a\nb\r\nc\rd"), ["a", "b", "c", "d"]);
  t.deepEqual(linesOf("a\n\n\r\r\n"), ["a", "", "", ""]);
  t.deepEqual(linesOf(), []);
});

const texts = fc.array(fc.constantFrom("a", "b", "\n", "\r", "\r\n"), { maxLength: 12 });
const cuts = fc.array(fc.nat({ max: 12 }), { maxLength: 4 });

testProp("where a text is cut into pieces does not matter", [texts, cuts], (t, parts, places) => {
  const text = parts.join("");
  const pieces = [0, ...places.sort((a, b) => a - b)].map((from, index, all) =>
    text.slice(from, all[index + 1]),
  );
  t.deepEqual(linesOf(...pieces), linesOf(text));
});
