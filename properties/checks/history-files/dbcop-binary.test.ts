import test from "ava";
import { checkDbcop } from "./check-text.ts";
import { dbcopBytes } from "./dbcop.test-helper.ts";
import { isDbcop, readDbcop } from "./dbcop-binary.ts";
import { FormatError } from "./format-error.ts";

test("sessions, transactions and operations are parsed, with exact numbers beyond 2^53", (t) => {
  const bytes = dbcopBytes([[[["w", 7, 2n ** 53n + 1n]], [["r", 7, 0]]], [[["w", 8, 2 ** 40]]]]);
  t.true(isDbcop(bytes));
  const { transactions } = readDbcop(bytes);
  t.deepEqual(
    transactions.map(({ process, operations }) => [process, operations]),
    [
      [0, [{ kind: "write", key: 7, value: "9007199254740993" }]],
      [0, [{ kind: "read", key: 7, value: 0 }]],
      [1, [{ kind: "write", key: 8, value: 2 ** 40 }]],
    ],
  );
});

test("an unwritten 0 is the initial value, so two transactions that overwrite it lose an update", (t) => {
  const bytes = dbcopBytes([
    [
      [
        ["r", 1, 0],
        ["w", 1, 5],
      ],
    ],
    [
      [
        ["r", 1, 0],
        ["w", 1, 6],
      ],
    ],
  ]);
  const { outcome } = checkDbcop(bytes, {});
  t.is(outcome.sentence, "not serializable: causal at most");
});

test("a truncated history is rejected, and other data is not detected as dbcop", (t) => {
  const bytes = dbcopBytes([[[["w", 1, 5]]]]);
  t.throws(() => readDbcop(bytes.subarray(0, -1)), { instanceOf: FormatError });
  t.false(isDbcop(Buffer.from('{"case":"a"}'.repeat(20))));
  t.false(isDbcop(bytes.subarray(0, 20)));
});
