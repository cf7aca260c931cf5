import test from "ava";
import { resolveCondition } from "./call.ts";

test('"unchanged" requires the last seen value, or no item if none was seen', (t) => {
  t.deepEqual(resolveCondition("unchanged", "v7"), { kind: "equals", value: "v7" });
  t.deepEqual(resolveCondition("unchanged", 0), { kind: "equals", value: 0 });
  t.deepEqual(resolveCondition("unchanged", undefined), { kind: "absent" });
});

test("any other requirement is sent unmodified", (t) => {
  t.deepEqual(resolveCondition({ kind: "absent" }, "v7"), { kind: "absent" });
  t.is(resolveCondition(undefined, "v7"), undefined);
});
