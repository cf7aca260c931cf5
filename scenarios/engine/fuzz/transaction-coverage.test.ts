import test from "ava";
import { defineHistoryCheck } from "../../../properties/contracts/property.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { drawMongodbRun } from "../../systems/mongodb/fuzz.ts";
import { drawRelationalRun } from "../../systems/relational/fuzz.ts";
import { runScenario } from "../run.ts";
import { holds } from "../scenario.ts";
import { type FuzzGenerator, fuzzScenario } from "./fuzz-scenario.ts";

/** Whether one of the first 60 runs commits at least `min` read-only transactions at this isolation level. */
function commitsReadOnly(generator: FuzzGenerator, level: string, min: number): boolean {
  let count = 0;
  const isMatch = ({ kind, outcome, consistency, parts = [] }: Operation): boolean =>
    kind === "transaction" &&
    outcome === "ok" &&
    consistency === level &&
    parts.every((part) => part.kind === "get");
  const counter = holds(
    defineHistoryCheck({
      name: "read-only-commits",
      statement: "Counts committed read-only transactions.",
      source: "test",
      check({ operations }) {
        count = operations.filter(isMatch).length;
        return { verdict: "holds", checked: count, reason: "counted" };
      },
    }),
  );
  const generated = fuzzScenario("test", (random) => ({ ...generator(random), expect: [counter] }));
  for (let seed = 1; seed <= 60 && count < min; seed += 1) {
    runScenario(generated, { seed, mode: "fast", record: false });
  }
  return count >= min;
}

test("generated MongoDB runs commit read-only transactions [slow]", (t) => {
  t.true(commitsReadOnly(drawMongodbRun, "snapshot", 1));
});

test("some generated relational runs commit many serializable read-only transactions [slow]", (t) => {
  t.true(commitsReadOnly(drawRelationalRun, "serializable", 70));
});
