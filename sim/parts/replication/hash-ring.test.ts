import test from "ava";
import { createHashRing, listOwnersFrom } from "./hash-ring.ts";

const names = "ABCDEFGX";
const ring = (text: string) =>
  createHashRing(
    text.split(" ").map((token) => ({
      owner: names.indexOf(token[0]!),
      position: Number(token.slice(1)),
    })),
  );
const walk = (of: ReturnType<typeof ring>, position: number, count?: number) =>
  listOwnersFrom(of, position, count)
    .map((owner) => names[owner])
    .join("");

const nine = ring("A10 B20 A30 C40 B50 D60 C70 E80 D90");

for (const [id, position, expected] of [
  ["DY-01", 5, "ABCDE"],
  ["DY-02", 10, "ABCDE"],
  ["DY-03", 11, "BACDE"],
  ["DY-04", 25, "ACBDE"],
  ["DY-05", 45, "BDCEA"],
  ["DY-07", 75, "EDABC"],
  ["DY-08", 95, "ABCDE"],
] as const) {
  test(`${id}: the clockwise walk from ${position} visits ${expected}`, (t) => {
    t.is(walk(nine, position), expected);
    t.is(walk(nine, position, 3), expected.slice(0, 3));
  });
}

test("DY-09: with one token per node, a key between A and B is stored on B, C and D", (t) => {
  t.is(walk(ring("A10 B20 C30 D40 E50 F60 G70"), 15, 3), "BCD");
});

test("DY-10: a node that joins between A and B takes over one range each from B, C and D", (t) => {
  const before = ring("A10 B20 C30 D40 E50 F60 G70");
  const after = ring("A10 X15 B20 C30 D40 E50 F60 G70");
  const given = [65, 5, 12].map((position) => {
    const kept = walk(after, position, 3);
    t.true(kept.includes("X"));
    return [...walk(before, position, 3)].filter((name) => !kept.includes(name)).join("");
  });
  t.deepEqual(given, ["B", "C", "D"]);
  for (const position of [17, 25, 35, 45, 55]) {
    t.is(walk(after, position, 3), walk(before, position, 3));
  }
});
