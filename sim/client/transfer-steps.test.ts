import test from "ava";
import type { RequestId } from "../parts/requests/operation.ts";
import type { Move } from "./move.ts";
import { nextTransferStep, parseAccount, readAccount, rereadAccount } from "./transfer-steps.ts";

const move: Move = {
  from: { table: "bank", key: "account-0" },
  to: { table: "bank", key: "account-1" },
  amount: 5,
  checked: true,
  bytes: 100,
  side: "debit",
  mark: undefined,
};
const first = 7 as RequestId;

test("a debit is conditional on the value read and stores the transfer's ID", (t) => {
  t.like(nextTransferStep(readAccount(move), "20 t3", first), {
    kind: "put",
    key: "account-0",
    value: "15 t7 t3",
    condition: { kind: "equals", value: "20 t3" },
  });
});

test("the credit starts when the debit is done", (t) => {
  const debit = nextTransferStep(readAccount(move), 20, first)!;
  const read = nextTransferStep(debit, "15 t7", undefined);
  t.like(read, { kind: "get", key: "account-1" });
  t.like(nextTransferStep(read!, 20, 9 as RequestId), { value: "25 t7", key: "account-1" });
});

test("a transfer that finds its ID in the account does not write again", (t) => {
  const again = readAccount({ ...move, mark: "t7" });
  t.like(nextTransferStep(again, "15 t9 t7", 8 as RequestId), { kind: "get", key: "account-1" });
});

test("a debit requires a sufficient balance", (t) => {
  t.is(nextTransferStep(readAccount(move), 4, first), undefined);
});

test("a checked transfer rereads the account after a rejected put", (t) => {
  const debit = nextTransferStep(readAccount(move), 20, first)!;
  t.like(rereadAccount(debit), { kind: "get", key: "account-0" });
  const unchecked = nextTransferStep(readAccount({ ...move, checked: false }), 20, first)!;
  t.like(unchecked, { value: 15, condition: undefined });
  t.is(rereadAccount(unchecked), undefined);
});

test("an account value is a balance, optionally followed by recent transfer IDs", (t) => {
  t.deepEqual(parseAccount("97 t12 t8"), { balance: 97, marks: ["t12", "t8"] });
  t.deepEqual(parseAccount(100), { balance: 100, marks: [] });
});
