import test from "ava";
import { readSample } from "../../checks/samples/read-sample.test-helper.ts";
import { computeStaleness } from "./curves.ts";

const curvesOf = (text: string) =>
  computeStaleness({ operations: readSample(`# by hand\n${text}`).history.operations }).curves;

const writes = `
client-1 put k=1 0..1 ok at 1
client-1 put k=2 10..11 ok at 2
client-1 put k=3 30..31 ok at 3`;

test("a read is compared with every earlier write, by elapsed time", (t) => {
  const [curve, ...others] = curvesOf(`${writes}
client-2 get k -> 1 eventual 32..33 ok at 1`);
  t.deepEqual(others, []);
  t.deepEqual(curve, {
    reads: "eventual",
    items: 1,
    // The read starts 1 ms after the third write, 21 ms after the second, and 31 ms after the
    // first, which it returns.
    visibility: [
      [1_000, 1, 0],
      [17_800, 1, 0],
      [23_700, 1, 1],
    ],
    behind: [0, 0, 1],
  });
});

test("a read that finds no item observes the last delete or the initial state", (t) => {
  const found = "client-2 get k -> nothing eventual 40..41 ok";
  t.deepEqual(curvesOf(`${writes}\n${found}`)[0]?.behind, [0, 0, 0, 1]);
  const gone = `${writes}\nclient-1 delete k 35..36 ok at 4`;
  t.deepEqual(curvesOf(`${gone}\n${found}`)[0]?.behind, [1]);
});

test("strong reads get a curve only when there are other types of read", (t) => {
  const strong = "client-2 get k -> 3 32..33 ok at 3";
  t.deepEqual(curvesOf(`${writes}\n${strong}`), []);
  const both = curvesOf(`${writes}\n${strong}\nclient-2 get k -> 3 eventual 32..33 ok at 3`);
  t.deepEqual(
    both.map(({ reads, behind }) => [reads, behind]),
    [
      ["strong", [1]],
      ["eventual", [1]],
    ],
  );
});

test("a read of an item without acknowledged writes is not counted", (t) => {
  t.deepEqual(
    curvesOf("client-2 get k -> nothing eventual 0..1 ok\nclient-1 put k=1 0..2 ok at 1"),
    [],
  );
});
