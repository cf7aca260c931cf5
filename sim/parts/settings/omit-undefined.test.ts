import test from "ava";
import { omitUndefined } from "./omit-undefined.ts";

test("omits only undefined fields and keeps the order of the others", (t) => {
  const fields = omitUndefined({ z: 0, missing: undefined, a: false, m: "" });
  t.deepEqual(Object.keys(fields), ["z", "a", "m"]);
  t.deepEqual(fields, { z: 0, a: false, m: "" });
});
