import test from "ava";
import { findFirstFailure } from "../../engine/fuzz/explicit-run.test-helper.ts";
import { drawDynamoRun } from "./fuzz.ts";

test("generated Dynamo runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawDynamoRun, 5), undefined);
});

test("100 generated Dynamo runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawDynamoRun, 100), undefined);
});

for (const bug of ["hint-forgotten-when-sent", "one-answer-is-enough", "half-of-the-tree"]) {
  test(`fuzzing Dynamo finds ${bug} [check]`, (t) => {
    t.like(findFirstFailure(drawDynamoRun, 30, { bug }), { verdict: "broken" });
  });
}
