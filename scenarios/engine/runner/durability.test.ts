import test from "ava";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { defineHistoryCheck } from "../../../properties/contracts/property.ts";
import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import { summarizeLostWrites } from "../../../properties/history-analysis/durability.ts";
import { findFinalReads } from "../../../properties/history-analysis/final-values.ts";
import type { History, Operation } from "../../../sim/client/history.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import deleteDuringUpdate from "../../catalog/transactions/delete-during-update.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { listedSystems } from "../../systems/registry/databases.ts";
import { singleCopy } from "../../systems/single-copy.ts";
import { holds, type Scenario } from "../scenario.ts";
import { simulate } from "../testing/simulate.ts";

/** Writes to so many keys that the final reads cover almost none of the written items. */
function runOnManyKeys(system: SystemUnderTest, changes: Partial<Scenario> = {}) {
  let history: History = { operations: [] };
  const property = defineHistoryCheck({
    ...acknowledgedWritesSurvive,
    check(given) {
      history = given;
      return acknowledgedWritesSurvive.check(given);
    },
  });
  const result = simulate({
    ...{ name: "many-keys", question: "", source: "", claims: [], seeds: { first: 1, count: 1 } },
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 1 })),
      ...region,
    },
    workload: openLoop({
      arrivals: poisson({ perSecond: 20 }),
      writes: 1,
      keys: uniformKeys({ keys: 100_000 }),
    }),
    faults: [],
    duration: seconds(3),
    settle: seconds(2),
    cases: [{ system, expect: [holds(property)] }],
    ...changes,
  }).cases[0]!;
  return { ...result, history };
}

const systems: Record<string, () => Promise<SystemUnderTest>> = {
  ...Object.fromEntries(listedSystems.map(({ name, load }) => [name, () => load([])])),
  "single-copy": async () => singleCopy(),
  "sharded mongodb": async () => mongodb({ shards: 2 }),
};

for (const [name, load] of Object.entries(systems)) {
  test(`${name}: every acknowledged write is compared with the final replicas`, async (t) => {
    const { evidence, measures, history } = runOnManyKeys(await load());
    t.true(evidence!.writesAcknowledged > 10);
    t.is(evidence!.writesReadBack, evidence!.writesAcknowledged);
    t.like(measures, { lost: { value: 0 }, writesReadBack: { value: evidence!.writesReadBack } });

    // A write that was acknowledged but never stored is lost, although no client reads its item.
    const finalReads = findFinalReads(history);
    const stored = history.operations.find(
      ({ kind, outcome, key }) => kind === "put" && outcome === "ok" && !finalReads.has(key),
    )!;
    const [invoked, completed] = [stored.completed! + 1, stored.completed! + 2];
    const dropped = { ...stored, argument: -1, invoked, completed } as Operation;
    t.deepEqual(
      summarizeLostWrites({ ...history, operations: [...history.operations, dropped] }).map(
        ({ request }) => request,
      ),
      [dropped.request],
    );
  });
}

test("a write that a restart loses fails the check, although no final read covers it", (t) => {
  const { verdict, measures, history } = runOnManyKeys(
    singleCopy().with({ bug: "last-write-lost-at-restart" }) as SystemUnderTest,
    { faults: [crash({ machine: "store", from: seconds(1), until: ms(1_200) })] },
  );
  t.is(verdict, "broken");
  t.is(measures.lost?.value, 1);
  t.deepEqual(summarizeLostWrites({ operations: history.operations }), []);
});

test("rows that expire by TTL are not lost", (t) => {
  const workload = openLoop({
    arrivals: poisson({ perSecond: 20 }),
    writes: 1,
    keys: uniformKeys({ keys: 5 }),
  });
  const { measures, evidence, history } = runOnManyKeys(
    cassandra({ writeConsistency: "QUORUM", timeToLive: seconds(1) }),
    {
      workload,
    },
  );
  t.is(measures.lost?.value, 0);
  t.is(evidence!.writesReadBack, evidence!.writesAcknowledged);
  t.not(summarizeLostWrites({ operations: history.operations }).length, 0);
});

test("rows that a job changes or deletes are not lost [slow]", (t) => {
  const { cases } = simulate(deleteDuringUpdate, { seed: 4242 });
  t.true(cases.some(({ measures }) => measures.rowsDeletedByJobs!.value > 0));
  for (const { measures, evidence, properties } of cases) {
    t.is(measures.lost?.value, 0);
    t.is(evidence!.writesReadBack, evidence!.writesAcknowledged);
    t.is(properties.find(({ name }) => name === acknowledgedWritesSurvive.name)?.verdict, "holds");
  }
});
