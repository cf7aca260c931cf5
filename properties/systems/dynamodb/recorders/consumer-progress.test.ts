import test from "ava";
import streamAggregate from "../../../../scenarios/catalog/generated/stream-aggregate.generated.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { seconds } from "../../../../sim/kernel/time.ts";

const { answer: _, ...scenario } = streamAggregate;
const short = { ...scenario, duration: seconds(3), cases: scenario.cases.slice(0, 1) };
const { recording } = runScenario(short, { seed: 7, mode: "fast", record: true });
const { consumers = [], film, result } = recording.cases[0]!;

test("consumers' read counts match the records they applied, and no backlog remains at the end", (t) => {
  t.deepEqual(
    consumers.map(({ role }) => role),
    ["totals", "copies"],
  );
  const last = consumers.map(({ steps }) => steps.at(-1)!);
  t.true(last.every(({ waitingSince }) => waitingSince === undefined));
  const read = last.reduce((sum, one) => sum + one.read, 0);
  const { streamRecordsApplied, streamRecordsAppliedTwice } = result.measures;
  t.is(read, streamRecordsApplied!.value - streamRecordsAppliedTwice!.value);
  t.true(read > 200);
});

test("records a consumer's crash, during which its backlog ages", (t) => {
  const [{ steps, down } = consumers[0]!] = consumers;
  t.like(down[0], { from: 1_000_000, until: 1_100_000 });
  const oldest = steps.reduce(
    (most, { at, waitingSince = at }) => Math.max(most, at - waitingSince),
    0,
  );
  t.true(oldest > 100_000);
  t.false(steps.some(({ at }) => at > down[0]!.from && at < down[0]!.until!));
});

test("the animation shows consumers and their progress next to the replicas", (t) => {
  const own = film!.copies.filter(({ role }) => role === "copies");
  t.true(own.length > 0 && own.every(({ text }) => /^[\d,]+ read$/.test(text)));
  t.like(film!.roles.at(-1), { role: "copies", zone: "b", part: "keeper" });
  t.true(
    film!.statuses.some(({ role, as }) => role === "copies" && /^(oldest|none) unread/.test(as)),
  );
});
