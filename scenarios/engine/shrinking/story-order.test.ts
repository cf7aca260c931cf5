/** The timeline of a shrunk run leads up to its failure, for every kind of check. */

import test, { type ExecutionContext } from "ava";
import {
  acknowledgedWritesSurvive,
  answer,
  CheckFailure,
  crash,
  emptyStore,
  everySeedHolds,
  fuzz,
  type HistoryCheck,
  holds,
  type ItemStore,
  ms,
  networkPartition,
  openLoop,
  place,
  poisson,
  protocol,
  type Request,
  type Response,
  type Role,
  type Scenario,
  seconds,
  simulate,
  toAddress,
  underTest,
  uniformKeys,
} from "../../../api/index.ts";
import { recoversAfterHealing } from "../../../properties/checks/histories/recovers-after-healing.ts";
import type { Property } from "../../../properties/contracts/property.ts";
import cassandraBugs from "../../bugs/cassandra/catalog.ts";
import dynamoBugs from "../../bugs/dynamo/catalog.ts";
import dynamodbBugs from "../../bugs/dynamodb/catalog.ts";
import mongodbBugs from "../../bugs/mongodb/catalog.ts";
import relationalBugs from "../../bugs/relational/catalog.ts";
import { buildReproduction } from "../bug-search/injected-bug.ts";
import { loadRaftExample } from "../testing/raft-example.test-helper.ts";
import { abd } from "./abd.test-helper.ts";

/**
 * The order oracle. Requires that the times never decrease, that the failure is the last event, and
 * that every request that the failure names is listed and, for a check of the history, has ended.
 */
function readStory(t: ExecutionContext, search: () => unknown) {
  const error = t.throws(search, { instanceOf: CheckFailure });
  const [reason, ...lines] = error.message.split("\n");
  const events = lines.filter((line) => /^ +\d+\.\d{6} s {2}/.test(line));
  const times = events.map((line) => Number.parseFloat(line));
  t.deepEqual(
    times,
    times.toSorted((one, other) => one - other),
  );
  t.regex(events.at(-1)!, /the check fails/, error.message);
  const { kind } = error.result.cases[0]!.properties.find(({ name }) => name === error.property)!;
  for (const [id] of reason!.matchAll(/\br\d+\b/g)) {
    const event = events.find((line) => new RegExp(`(?<!of) ${id} `).test(line));
    t.truthy(event, `${id} is missing from ${error.message}`);
    const [, completed = 0] = /: ok at ([\d.]+) s/.exec(event!) ?? [];
    if (kind === "history") t.true(Number(completed) <= times.at(-1)!, error.message);
  }
  return { error, story: events.join("\n") };
}

/** A single node that never writes to its disk. */
function createVolatileStore({ hangsAfterRestart = false } = {}) {
  const role: Role<{ store: ItemStore; hangs: boolean }, Request | Response, never, object> = {
    name: "store",
    start: (_self, _setup, disk) => ({
      store: emptyStore(),
      hangs: hangsAfterRestart && disk.restarted,
    }),
    handle({ store, hangs }, event, effects) {
      if (event.kind === "message" && "key" in event.message && !hangs)
        effects.send(event.from, answer(store, event.message));
    },
  };
  const address = toAddress("node");
  return protocol({
    name: "volatile",
    deploy: ({ zones }) => ({
      machines: [{ name: "node", zone: zones[0]!.name }],
      placements: [place({ address, machine: "node", role, setup: {} })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  });
}

const crashAtEnd = (check: HistoryCheck, system = createVolatileStore()): Scenario => ({
  ...abd,
  duration: seconds(1),
  faults: [crash({ machine: "node", from: ms(990), until: ms(1_000) })],
  cases: [{ system, expect: [holds(check)] }],
});

/** Throws the failure of one check on seed 1, although an invariant may catch the bug first. */
function throwFailure(scenario: Scenario, check: Property, seed = 1): never {
  const result = simulate(scenario, { seed });
  const row = result.cases[0]!.properties.find(({ name }) => name === check.name)!;
  const run = { scenario, seed, changes: {}, result, replay: [], budget: 500_000 };
  throw new CheckFailure(run, { chosen: scenario.cases[0]!, row });
}

test("a lost write is followed by the crash, the final read and the failure [slow]", (t) => {
  const scenario = crashAtEnd(acknowledgedWritesSurvive);
  const { story } = readStory(t, () => everySeedHolds(scenario, { seeds: 1 }));
  t.regex(
    story,
    /^.* put (key-\d)=.*\n.*\(necessary\): node down.*\n.*\(final read\) get \1 → nothing .* ok at (\S+) s\n +\2 s {2}the check fails$/,
  );
});

test("the original size counts the requests of the whole run [slow]", (t) => {
  const { error } = readStory(t, () => fuzz(createVolatileStore()));
  const [, requests] = /\(from (\d+) requests/.exec(error.message)!;
  const { writesAcknowledged } = error.result.cases[0]!.evidence!;
  t.true(writesAcknowledged! > 2);
  t.true(Number(requests) >= writesAcknowledged!);
});

test("a failure to recover is dated after the last final read [slow]", (t) => {
  const system = createVolatileStore({ hangsAfterRestart: true });
  const scenario = crashAtEnd(recoversAfterHealing, system);
  const { story } = readStory(t, () => everySeedHolds(scenario, { seeds: 1 }));
  t.regex(story, /node down.*\n.*\(final read\).*timed out.*\n.*\(final read\).*\n.*check fails/);
});

test("a check that reports too early a time is not dated before a necessary fault [slow]", (t) => {
  // Nothing then shows that the check uses the final reads.
  const { needsAudit: _, ...backdated } = acknowledgedWritesSurvive;
  const { story } = readStory(t, () => everySeedHolds(crashAtEnd(backdated), { seeds: 1 }));
  t.regex(story, /\(necessary\): node down.*the check fails at the end of the run$/s);
});

test("the failover that loses a write is listed before the final read [slow]", (t) => {
  const bug = mongodbBugs.find(({ name }) => name === "majority-counts-one-short")!;
  const scenario: Scenario = {
    ...buildReproduction({ ...bug, caughtBy: acknowledgedWritesSurvive }, true),
    faults: [
      networkPartition({ groups: [["a"], ["b", "c"]], from: seconds(1), until: seconds(4) }),
    ],
    duration: seconds(4),
    workload: openLoop({
      arrivals: poisson({ perSecond: 30 }),
      writes: 1,
      keys: uniformKeys({ keys: 500 }),
    }),
  };
  const { story } = readStory(t, () => throwFailure(scenario, acknowledgedWritesSurvive));
  t.regex(story, /network partition.* put .*becomes primary \(term 2\).*final read.*fails$/s);
});

for (const [bugs, name, ending, seed] of [
  [cassandraBugs, "hint-stamped-anew", /final read.*\n.*the check fails$/, 3],
  [dynamodbBugs, "commit-without-prepare", /transact-get.*\n.*fails$/],
  [mongodbBugs, "documents-survive-rollback", /rolling back.*fails on the nodes' final state$/s],
  [relationalBugs, "forgets-who-read-what", /transaction .* ok at (\S+) s\n +\1 s {2}the check/],
] as const) {
  test(`the story of ${name} ends with its failure [slow]`, (t) => {
    const bug = bugs.find((each) => each.name === name)!;
    const { story } = readStory(t, () =>
      throwFailure(buildReproduction(bug, true), bug.caughtBy, seed),
    );
    t.regex(story, ending);
  });
}

test("the story of an invariant ends with the step that violates it", (t) => {
  const bug = dynamoBugs.find(({ name }) => name === "latest-sibling-kept")!;
  const { story } = readStory(t, () => everySeedHolds(buildReproduction(bug, true)));
  t.regex(story, / put .*\n.* put .*\n.*the check fails$/);
});

for (const bug of ["vote-not-persisted", "local-reads", "vote-by-log-length"]) {
  test(`Raft's ${bug} shrinks to an ordered story with at most six faults [slow]`, async (t) => {
    const raft = await loadRaftExample(t);
    const unchecked = underTest(raft, { ...raft.checks, invariants: [] });
    const options = { bug, seeds: 600, shrinkBudget: 1_500_000 };
    const { error, story } = readStory(t, () => fuzz(unchecked, options));
    t.true(error.shrunk.faults.length <= 6, story);
    t.regex(story, /becomes leader.*becomes leader/s);
    t.is(simulate(error.shrunk, { seed: error.seed, settings: error.settings }).verdict, "broken");
  });
}
