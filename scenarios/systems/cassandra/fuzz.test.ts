import test from "ava";
import { findFirstFailure } from "../../engine/fuzz/explicit-run.test-helper.ts";
import { drawCassandraRun } from "./fuzz.ts";

test("generated Cassandra runs pass", (t) => {
  t.is(findFirstFailure(drawCassandraRun, 5), undefined);
});

test("100 generated Cassandra runs pass [long]", (t) => {
  t.is(findFirstFailure(drawCassandraRun, 100), undefined);
});

for (const bug of ["hint-stamped-anew", "agreed-by-too-few", "increments-read-the-disk"]) {
  test(`fuzzing Cassandra finds ${bug}`, (t) => {
    t.like(findFirstFailure(drawCassandraRun, 30, { bug }), { verdict: "broken" });
  });
}
