import test from "ava";
import minorityCut from "../../scenarios/catalog/partitions/network-partition.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import type { StatusInterval } from "../result.ts";

const record = (changes: Record<string, string>) => {
  const scenario = { ...minorityCut, cases: minorityCut.cases.slice(0, 1) };
  const { recording } = runScenario(scenario, { seed: 7, changes, mode: "fast", record: true });
  return recording.cases[0]!;
};

/** µs in which two replicas are drawn as leaders. */
const together = (statuses: readonly StatusInterval[]): number => {
  const leaders = statuses.filter(({ as }) => as === "leader");
  return leaders.reduce((sum, one) => {
    const others = leaders.filter(({ role }) => role > one.role);
    const shared = others.map(
      ({ from, until }) => Math.min(until, one.until) - Math.max(from, one.from),
    );
    return sum + shared.filter((length) => length > 0).reduce((all, length) => all + length, 0);
  }, 0);
};

test("a leader cut off from the others is none once its lease is over", (t) => {
  const { postures: statuses, result } = record({});
  t.is(together(statuses), 0);
  t.is(result.measures.servingOverlap?.value, 0);
  const over = statuses.find(({ as }) => as === "lease over");
  t.is(over?.role, "storage-a");
  t.true(statuses.some(({ as, from }) => as === "leader" && from >= over!.from));
});

test("a leader that answers reads without a lease is drawn beside the new one", (t) => {
  const { postures: statuses, result } = record({ bug: "read-without-lease" });
  t.true(together(statuses) > 8_000_000);
  t.true(Math.abs(result.measures.servingOverlap!.value - together(statuses)) < 1_000);
});
