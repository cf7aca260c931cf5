/**
 * A scenario's own bounds must hold on every seed, so they are wide. These tests compare the mean over
 * seeds with the computed value, within three to four standard errors, and check that a scenario
 * shows its point whatever the seed.
 */

import test, { type ExecutionContext } from "ava";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import allAtOnce from "../../catalog/general/all-at-once.ts";
import choosingALevel from "../../catalog/generated/choosing-a-consistency-level.generated.ts";
import raisingThroughput from "../../catalog/generated/raising-a-tables-throughput.generated.ts";
import sixEmptyServers from "../../catalog/generated/six-empty-servers-of-2019.generated.ts";
import type { Scenario } from "../../engine/scenario.ts";
import { simulate } from "../../engine/testing/simulate.ts";

/** Runs one case of a scenario on seeds 1 to `count`. */
function runSeeds(
  { answer: _, ...scenario }: Scenario,
  name: string,
  count: number,
): readonly CaseResult[] {
  const cases = scenario.cases.filter((each) => each.name === name);
  return Array.from(
    { length: count },
    (_, index) => simulate({ ...scenario, cases }, { seed: index + 1 }).cases[0]!,
  );
}

const average = (runs: readonly CaseResult[], metric: string): number =>
  runs.reduce((sum, { measures }) => sum + measures[metric]!.value, 0) / runs.length;

function assertNear(t: ExecutionContext, found: number, computed: number, tolerance: number): void {
  const message = `found ${found}, computed ${computed} ± ${tolerance * 100}%`;
  t.log(message);
  t.true(Math.abs(found / computed - 1) <= tolerance, message);
}

test("six empty servers cause the computed share of missed reads, with and without read repair [slow]", (t) => {
  const unrepaired = runSeeds(sixEmptyServers, "six empty servers join", 16);
  const repaired = runSeeds(sixEmptyServers, "six empty servers join, with read repair", 16);
  // A key has 3 replicas among 27 servers, of which 6 are empty.
  const twoEmpty = (3 * 6 * 5 * 21) / (27 * 26 * 25);
  const threeEmpty = (6 * 5 * 4) / (27 * 26 * 25);
  const affected = average(unrepaired, "keysMissingOnMajority");
  assertNear(t, affected, twoEmpty + threeEmpty, 0.1);

  // With two empty replicas, one of three quorums misses the row: 4.3% of all reads on an average ring.
  // Every seed has the same ring, so its deviation does not average out and is factored in.
  const missed = twoEmpty / 3 + threeEmpty;
  const stale = average(unrepaired, "staleReads");
  assertNear(t, stale, (missed * affected) / (twoEmpty + threeEmpty), 0.1);

  // The other two quorums repair the key. Reads arrive at 99% of 80 per second for 22 s, over 1,000 keys.
  const repairsPerKey = ((2 / 3) * (0.99 * 80 * 22)) / 1_000;
  const timeUnrepaired = (1 - Math.exp(-repairsPerKey)) / repairsPerKey;
  const missedWithRepair = (twoEmpty / 3) * timeUnrepaired + threeEmpty;
  assertNear(t, average(repaired, "staleReads") / stale, missedWithRepair / missed, 0.1);
});

test("static division gives a hot partition an eighth of the table's throughput [slow]", (t) => {
  const runs = runSeeds(raisingThroughput, "capacity divided evenly among partitions", 12);
  // The other seven partitions each receive one write per second.
  assertNear(t, average(runs, "raised.admittedPerSecond"), 600 / 8 + 7, 0.02);
  assertNear(t, average(runs, "lowered.admittedPerSecond"), 500 / 8 + 7, 0.02);
});

test("consistency level ONE returns stale reads of a hot key on each of 30 seeds [slow]", (t) => {
  t.is(simulate(choosingALevel, { seed: 7 }).verdict, "holds");
  for (const { verdict, sentence } of runSeeds(choosingALevel, "Cassandra, ONE, hot key", 30)) {
    t.is(verdict, "holds", sentence);
  }
});

test("all-at-once completes a move and a drain even when faults fill most of the run [slow]", (t) => {
  for (const seed of [486, 977]) {
    const { verdict, sentence } = simulate(allAtOnce, { seed });
    t.is(verdict, "holds", sentence);
  }
});
