import test from "ava";
import type { ProgramFault } from "./call-fault.ts";
import { searchSeeds } from "./seed-search.ts";
import { describeSummary } from "./seeds-summary.ts";

const target = { process: "worker", call: 1 };
const drawn: readonly ProgramFault[] = [
  { kind: "lag", ms: 100 },
  { ...target, kind: "delay-request", ms: 8_000 },
  { ...target, call: 2, kind: "unprocessed", items: [0, 3, 4, 7] },
];

const search = (findError: (seed: number, faults: readonly ProgramFault[]) => string | false) =>
  searchSeeds({
    seeds: [1, 2, 3],
    planFaults: () => () => drawn,
    async runOnce(seed, faults) {
      const error = findError(seed, faults);
      return { failure: error === false ? undefined : { error }, calls: [], appliedFaults: [] };
    },
  });

test("faults are removed and made smaller while the failure stays the same", async (t) => {
  const { failure, summary } = await search((seed, faults) => {
    const delay = faults.find((fault) => fault.kind === "delay-request")?.ms ?? 0;
    const batch = faults.find((fault) => fault.kind === "unprocessed");
    if (seed !== 2 || !batch?.items.includes(4)) return false;
    return delay > 1_500 ? `late by ${delay}` : "another failure";
  });
  t.is(summary.seeds, 1);
  t.like(failure, { seed: 2, repeats: true, run: { failure: { error: "late by 2000" } } });
  t.deepEqual(failure?.faults, [
    { ...target, kind: "delay-request", ms: 2_000 },
    { ...target, call: 2, kind: "unprocessed", items: [4] },
  ]);
});

test("a failure that stops repeating is marked, even if its first replay failed", async (t) => {
  for (const failingRuns of [[2], [2, 3]]) {
    let runs = 0;
    const { failure } = await search(() => failingRuns.includes(++runs) && "flaky");
    t.like(failure, { seed: 1, repeats: false });
  }
});

test("the summary counts faults, and warns if there were no calls", async (t) => {
  const { summary } = await search(() => false);
  t.deepEqual(summary, { seeds: 3, calls: 0, faults: { lag: 3 } });
  t.regex(describeSummary(summary), /^warning: the program made no DynamoDB calls/);
  t.is(
    describeSummary({ ...summary, calls: 7 }),
    "3 seeds passed with 7 calls and 3 faults (3 lag)",
  );
});
