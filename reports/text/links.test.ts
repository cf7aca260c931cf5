import test from "ava";
import { operationId, timeId } from "./links.ts";

test("links into the first case are short, and other links include the case number", (t) => {
  t.is(timeId(1, 12_480_000), "t=12.480");
  t.is(timeId(2, 12_480_000), "case=2&t=12.480");
  t.is(operationId(1, 381), "op=381");
});
