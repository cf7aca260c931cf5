import test from "ava";
import * as v from "valibot";
import type { ScriptOperation } from "../../../scenarios/engine/shrinking/script.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { operation } from "./script-schemas.ts";

test("a multi-request transaction is read from a file unchanged", (t) => {
  const item = { key: "account-1" };
  const asked: ScriptOperation = {
    zone: "a",
    seat: 1,
    at: 12_345,
    call: {
      kind: "transaction",
      key: "",
      bytes: 0,
      isolation: "serializable",
      think: [ms(1), ms(5)],
      steps: [
        { kind: "get", item },
        { kind: "put", item, adds: -1, bytes: 100 },
      ],
    },
  };
  const says = "12.345 ms client-a-1 transaction account-1";
  t.deepEqual(v.parse(operation, JSON.parse(JSON.stringify({ ...asked, says }))), {
    ...asked,
    says,
  } as unknown);
  const wrong = { ...asked, call: { ...asked.call, steps: [{ kind: "delete", item }] } };
  t.false(v.is(operation, wrong));
});
