import test from "ava";
import { listWarnings } from "./case-warnings.ts";

test("a warning names its cases, unless it applies to all of them", (t) => {
  const cases = [
    { name: "one", warnings: ["shared", "own"] },
    { name: "two", warnings: ["shared"] },
  ];
  t.deepEqual(listWarnings(cases), ["shared", "one: own"]);
});
