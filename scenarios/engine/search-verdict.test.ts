import test from "ava";
import * as q from "../../api/index.ts";
import { decideSearch, type SeedOutcome, seedOutcome } from "./search-verdict.ts";

const createOutcomes = (scenario: string, runs: number, empty: number): SeedOutcome[] =>
  Array.from({ length: runs }, (_, index) => {
    const writes = index < empty ? 0 : 5;
    const counts = { writesAttempted: 5, writesAcknowledged: writes, writesReadBack: writes };
    const evidence = { faults: 1, requestsServed: 9, checks: [], skipped: [], ...counts };
    return { scenario, verdict: "holds", unknown: [], shown: [], idle: [], evidence };
  });

test("a search is unknown if most runs of a scenario acknowledged no write", (t) => {
  const decide = (empty: number) =>
    decideSearch([...createOutcomes("good", 500, 0), ...createOutcomes("mine", 100, empty)]);
  t.deepEqual(
    [1, 50, 51, 100].map((empty) => decide(empty).verdict),
    ["holds", "holds", "unknown", "unknown"],
  );
  t.is(decide(99).emptyReason, "no write was acknowledged in 99 of 100 runs of mine.");
});

/** A store of a million keys that forgets every write, or that never responds to one. */
function createScenario(acknowledges: boolean, durability = q.acknowledgedWritesSurvive) {
  const role: q.Role<object, q.Request | q.Response, never, object> = {
    name: "store",
    start: () => ({}),
    handle(_state, event, effects) {
      if (event.kind !== "message" || (event.message.kind === "put" && !acknowledges)) return;
      effects.send(event.from, q.answer(q.emptyStore(), event.message as q.Request));
    },
  };
  const address = q.toAddress("store");
  const system = q.protocol({
    name: "forgetful",
    guarantees: [{ kind: "durability", scope: "always", property: durability }],
    deploy: () => ({
      machines: [{ name: "store", zone: "a" }],
      placements: [q.place({ address, machine: "store", role, setup: {} })],
      entry: { a: address },
    }),
  });
  return q.scenario({
    name: "forgetful",
    question: "Does the store keep its writes?",
    topology: { zones: [{ name: "a", machines: 1, clients: 1 }], ...q.region },
    workload: q.openLoop({
      arrivals: q.poisson({ perSecond: 20 }),
      writes: 0.5,
      reads: "strong",
      keys: q.uniformKeys({ keys: 1_000_000 }),
    }),
    faults: [],
    duration: q.seconds(1),
    cases: [{ system, expect: [q.holds(q.recoversAfterHealing)] }],
  });
}

const search = (scenario: q.Scenario) =>
  decideSearch([seedOutcome(q.simulate(scenario, { seed: 1 }))]);

test("a search without faults is unknown if failed writes left durability unchecked", (t) => {
  t.like(search(createScenario(false)), {
    verdict: "unknown",
    emptyReason: "no write was acknowledged in 1 of 1 run of forgetful.",
  });
});

test("a user's protocol reads back its writes", (t) => {
  const scenario = createScenario(true);
  t.is(search(scenario).verdict, "broken");
});

test("a search is unknown if the final reads gave a check of any name nothing to check", (t) => {
  const scenario = createScenario(true, { ...q.acknowledgedWritesSurvive, name: "my-durability" });
  const faults = [q.pause({ machine: "store", from: q.ms(100), until: q.ms(110) })];
  const { emptyReason } = search({ ...scenario, faults, readsBackWrites: false });
  t.regex(emptyReason ?? "", /^the final reads covered no acknowledged write/);
});
