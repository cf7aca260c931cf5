import test from "ava";
import minorityCut from "../../scenarios/catalog/generated/network-partition.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import type { StatusInterval } from "../results/diagram-data.ts";

const record = (changes: Record<string, string>) => {
  const scenario = { ...minorityCut, cases: minorityCut.cases.slice(0, 1) };
  const { recording } = runScenario(scenario, {
    seed: 7,
    settings: changes,
    mode: "fast",
    record: true,
  });
  return recording.cases[0]!;
};

/** The µs during which two replicas are both shown as leaders. */
const measureLeaderOverlap = (statuses: readonly StatusInterval[]): number => {
  const leaders = statuses.filter(({ as }) => as === "leader");
  return leaders.reduce((sum, one) => {
    const others = leaders.filter(({ role }) => role > one.role);
    const shared = others.map(
      ({ from, until }) => Math.min(until, one.until) - Math.max(from, one.from),
    );
    return sum + shared.filter((length) => length > 0).reduce((all, length) => all + length, 0);
  }, 0);
};

test("a partitioned leader is no longer shown as leader after its lease expires [slow]", (t) => {
  const { postures: statuses, result } = record({});
  t.is(measureLeaderOverlap(statuses), 0);
  t.is(result.measures.splitBrainDuration?.value, 0);
  const over = statuses.find(({ as }) => as === "lease over");
  t.is(over?.role, "storage-a");
  t.true(statuses.some(({ as, from }) => as === "leader" && from >= over!.from));
});

test("a leader that serves reads without a lease is shown with its expired lease [slow]", (t) => {
  const { postures: statuses, result } = record({ bug: "read-without-lease" });
  const over = statuses.find(({ as }) => as === "lease over")!;
  const successor = statuses.find(({ as, role }) => as === "leader" && role !== over.role)!;
  const overlap = over.until - successor.from;
  t.true(over.from <= successor.from && overlap > 8_000_000);
  t.true(Math.abs(result.measures.splitBrainDuration!.value - overlap) < 1_000);
});

test("a table with 24 replicas keeps the statuses of the groups that a crash affects [slow]", async (t) => {
  const scenario = await parseScenario(`systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 30/s, writes: 100% }
faults: [{ at: 2s, crash: leader, for: 4s }]
duration: 7s`);
  const options = { seed: 1, mode: "fast", record: true } as const;
  const { postures, film } = runScenario(scenario, options).recording.cases[0]!;
  const crashed = postures.find(({ as, until }) => as === "leader" && until === 2_000_000)!;
  const members = postures.filter(({ group }) => group === crashed.group);
  t.is(new Set(members.map(({ role }) => role)).size, 4, "three replicas and a replacement");
  t.true(members.some(({ as, role }) => as === "leader" && role !== crashed.role));
  for (const { group } of postures)
    t.true(postures.some((other) => other.group === group && other.as === "down"));
  t.is(film!.about, "fail-over");
});
