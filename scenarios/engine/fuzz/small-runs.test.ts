import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { countArrivals } from "../../../sim/client/workload/arrivals.ts";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import { ms, seconds, us } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { emptyStore, type ItemStore } from "../../../sim/parts/items/item-store.ts";
import { executeMeteredRequest } from "../../../sim/parts/items/metered-request.ts";
import type { Request, Response } from "../../../sim/parts/requests/operation.ts";
import { fuzz } from "../../property-tests/fuzz.ts";
import { runScenario } from "../run.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { holds } from "../scenario.ts";
import { decideSearch, seedOutcome } from "../search-verdict.ts";
import { CheckFailure } from "../testing/check-failure.ts";
import { protocol } from "../testing/protocol.ts";
import { simulate } from "../testing/simulate.ts";
import { customGenerator } from "./custom-target.ts";
import { fuzzScenario } from "./fuzz-scenario.ts";
import { createPaxos } from "./per-key-paxos.test-helper.ts";

/** What a server does after a restart. */
type Trouble = "nothing" | "storms" | "spins" | "recovers-slowly" | "never-recovers";

interface State {
  readonly store: ItemStore;
  trouble: Trouble;
}

type Write = { readonly client?: Address; readonly request?: Request };

const server: Role<State, Request | Response, Write, { readonly trouble: Trouble }> = {
  name: "server",
  start(_self, setup, { records }, at, effects) {
    const store = emptyStore();
    for (const { request } of records) if (request) executeMeteredRequest(store, request);
    const trouble = at > 0 ? setup.trouble : "nothing";
    if (trouble === "recovers-slowly") effects.setTimer("recover", seconds(4), seconds(4));
    if (trouble === "storms" || trouble === "spins") effects.setTimer("again", us(1), us(1));
    return { store, trouble };
  },
  handle(state, event, effects) {
    const period = us(state.trouble === "spins" ? 0 : 1);
    if (event.kind === "timer" && event.timer === "again")
      effects.setTimer("again", period, period);
    if (event.kind === "timer" && event.timer === "recover") state.trouble = "nothing";
    if (event.kind === "persisted")
      effects.send(event.record.client!, executeMeteredRequest(state.store, event.record.request!));
    if (event.kind !== "message") return;
    const request = event.message as Request;
    if (state.trouble === "nothing") effects.persist({ client: event.from, request });
    else
      effects.send(event.from, {
        kind: "rejected",
        request: request.request,
        reason: "unsupported",
      });
  },
};

/** Returns a generated run whose only fault is a crash. */
function createCrashRun(trouble: Trouble) {
  const address = "server" as Address;
  const system = protocol({
    name: "server",
    timing: { failover: ms(100) },
    deploy: ({ zones }) => ({
      machines: [{ name: address, zone: "a" }],
      placements: [place({ address, machine: address, role: server, setup: { trouble } })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  });
  const {
    randomFaults: _,
    priorities: __,
    ...run
  } = fuzzScenario("server", customGenerator(system)).generate!(1, {});
  const crash = { kind: "crash", machine: address, from: ms(100), until: ms(101) } as const;
  return { ...run, faults: [crash] };
}

const listFailedChecks = (trouble: Trouble) =>
  simulate(createCrashRun(trouble))
    .cases[0]!.properties.filter(({ verdict }) => verdict === "broken")
    .map(({ name }) => name);

test("most runs are small and some are large, from any first seed", (t) => {
  const { generate } = fuzzScenario("paxos", customGenerator(createPaxos("none")));
  for (const first of [1, 1_000_001]) {
    const runs = Array.from({ length: 200 }, (_, index) => generate!(first + index, {}));
    const large = runs.filter(({ settle }) => settle === seconds(5)).length;
    t.true(large >= 4 && large <= 40, `${large} large runs`);
  }
});

test("a run ends with its final reads, which may start before the recovery time", (t) => {
  const run = createCrashRun("nothing");
  const { verdict, virtualTime } = simulate(run);
  t.is(verdict, "holds");
  t.true(virtualTime < run.duration + seconds(1));
});

test("an early final read is repeated until the system must have recovered", (t) => {
  const { properties } = simulate(createCrashRun("recovers-slowly")).cases[0]!;
  t.is(properties.find(({ name }) => name === "recovers-after-healing")?.verdict, "holds");
  t.deepEqual(listFailedChecks("never-recovers"), ["recovers-after-healing"]);
});

test("the final reads are not early if a check needs the whole recovery time", (t) => {
  const { generate, ...sample } = fuzzScenario("paxos", customGenerator(createPaxos("none")));
  const expect = [holds(linearizable), holds({ ...linearizable, name: "my-check" })];
  const written = { ...sample, cases: [{ system: sample.cases[0]!.system, expect }] };
  const { hasEarlyFinalReads: _, settle: __, ...target } = written;
  t.like(fuzzScenario("mine", customGenerator(target)), {
    hasEarlyFinalReads: undefined,
    settle: seconds(5),
  });
});

test("a storm stops at the event budget, and a search ignores only a few such runs", (t) => {
  const run = createCrashRun("storms");
  const result = simulate(run);
  t.is(result.verdict, "unknown");
  t.is(result.events, run.eventBudget! + 1);
  t.false(seedOutcome(result).evidence!.checks.includes("linearizable"));
  const passed = seedOutcome(simulate(createCrashRun("nothing")));
  const search = (passes: number) =>
    decideSearch([seedOutcome(result), ...Array(passes).fill(passed)]);
  t.like(search(19), { verdict: "holds", overBudget: 1 });
  t.like(search(18), { verdict: "unknown", overBudget: 0 });
});

test("the user's limit can raise the budget, and a search never ignores that limit", (t) => {
  const run = createCrashRun("storms");
  const maxEvents = run.eventBudget! + 1_000;
  const { result } = runScenario(run, {
    seed: 1,
    mode: "fast",
    record: false,
    maxEvents,
  }).recording;
  t.is(result.events, maxEvents + 1);
  const passed = seedOutcome(simulate(createCrashRun("nothing")));
  t.is(decideSearch([seedOutcome(result), ...Array(200).fill(passed)]).verdict, "unknown");
});

test("a loop in which no time passes is a failure, although it exceeds the budget", (t) => {
  t.deepEqual(listFailedChecks("spins"), ["assertions"]);
});

test("faults name only the kinds of message that the servers send [slow]", (t) => {
  const scenario = fuzzScenario("paxos", customGenerator(createPaxos("none")));
  const kinds = Array.from({ length: 60 }, (_, seed) =>
    prepare(scenario, { seed, changes: {} })[0]!.assembled.schedule.flatMap((spec) =>
      "message" in spec ? spec.message : [],
    ),
  );
  t.deepEqual([...new Set(kinds.flat())].sort(), [
    "accept",
    "accepted",
    "prepare",
    "promise",
    "reject",
  ]);
});

for (const bug of [
  "promise-not-persisted",
  "read-skips-accept",
  "stale-promise-counted",
  "reply-before-flush",
] as const) {
  test(`${bug} is found in per-key Paxos [slow]`, (t) => {
    t.throws(() => fuzz(createPaxos(bug), { seeds: 400, shrinkBudget: 0 }), {
      instanceOf: CheckFailure,
    });
  });
}

test("correct per-key Paxos passes [slow]", (t) => {
  t.is(fuzz(createPaxos("none"), { seeds: 60 }).runsWithFaults, 60);
});

test("most requests of a run with isolations arrive around the start of one", (t) => {
  const { generate } = fuzzScenario("paxos", customGenerator(createPaxos("none")));
  const runs = Array.from({ length: 50 }, (_, seed) => generate!(seed, {}));
  const run = runs.find(({ randomFaults }) => randomFaults!.messageFaults === "isolations")!;
  const failover = run.randomFaults!.timing!.failover!;
  const { schedule } = prepare(run, { seed: 1, changes: {} })[0]!.assembled;
  const starts = schedule.filter(({ kind }) => kind === "cut").map(({ from }) => from);
  const count = (start: number, from: number, until: number) =>
    countArrivals(
      run.workload!.arrivals as never,
      start + from * failover,
      start + until * failover,
    );
  t.true(starts.length > 0);
  for (const start of starts) t.true(count(start, -0.1, 0.4) > count(start, 0.4, 1.9));
});

test("a misspelled form of message faults is rejected", (t) => {
  const randomFaults = { intensity: 1, messageFaults: "race" as never };
  t.throws(() => simulate({ ...createCrashRun("nothing"), randomFaults }), {
    message: /messageFaults is "race".*races/,
  });
});
