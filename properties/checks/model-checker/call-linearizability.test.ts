import test from "ava";
import { findLinearizabilityViolation } from "./call-linearizability.ts";
import type { Call } from "./calls.ts";

const call = (kind: Call["kind"], asked: number, answered: number, result?: number): Call => ({
  kind,
  state: answered === 0 ? "open" : "ok",
  asked,
  answered,
  result,
});

test("a read that misses an earlier acknowledged write is not linearizable", (t) => {
  const calls = [call("put", 0, 1, 0), call("get", 1, 2)];
  t.is(
    findLinearizabilityViolation(calls),
    "the clients' history is not linearizable: put r0 of value 0 succeeded, and then get r1 returned nothing",
  );
});

test("a read that is concurrent with a write may or may not see it", (t) => {
  for (const result of [undefined, 0]) {
    t.is(
      findLinearizabilityViolation([call("put", 0, 1, 0), call("get", 0, 2, result)]),
      undefined,
    );
    t.is(
      findLinearizabilityViolation([call("put", 0, 2, 0), call("get", 0, 1, result)]),
      undefined,
    );
    t.is(findLinearizabilityViolation([call("put", 0, 0), call("get", 0, 1, result)]), undefined);
  }
});

test("a later read may not miss a value that an earlier read returned", (t) => {
  const calls = [call("put", 0, 0), call("get", 0, 1, 0), call("put", 0, 0), call("get", 1, 2)];
  t.regex(
    findLinearizabilityViolation(calls) ?? "",
    /get r1 returned 0.*and then get r3 returned nothing/,
  );
});

test("a history without requests is linearizable", (t) => {
  t.is(findLinearizabilityViolation([]), undefined);
  t.is(findLinearizabilityViolation([{ ...call("put", 0, 0), state: "waiting" }]), undefined);
});
