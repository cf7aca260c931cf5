import assert from "node:assert/strict";
import test from "node:test";
import {
  CheckFailure,
  defineHistoryCheck,
  dynamodb,
  everySeedHolds,
  holds,
  linearizable,
  openLoop,
  pause,
  poisson,
  region,
  scenario,
  seconds,
  simulate,
  uniformKeys,
} from "quorate";

/** A custom check of the client history. The audit phase reads the final value of each key. */
const additionsAddUp = defineHistoryCheck({
  name: "additions-add-up",
  label: "counters have every addition",
  aspect: "loss",
  violation: "additions lost",
  statement: "A counter ends with at least as many additions as were acknowledged.",
  source: "example",
  check({ operations }) {
    const done = operations.filter(({ outcome }) => outcome === "ok");
    const audit = done.filter(({ phase, kind }) => phase === "audit" && kind === "get");
    const short = audit.find(({ key, result = 0 }) => {
      const additions = done.filter((each) => each.kind === "update" && each.key === key);
      return result < additions.length;
    });
    const reason = short === undefined ? "none is short" : `${short.key} has ${short.result} only`;
    return { verdict: short === undefined ? "holds" : "broken", checked: audit.length, reason };
  },
});

const counters = scenario({
  name: "counters-and-a-pause",
  question: "Does a leader serve stale reads after a three-second pause?",
  source: "example",
  claims: [],
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 60 }),
    mix: { get: 1, update: 1 },
    reads: "strong",
    keys: uniformKeys({ keys: 3 }),
  }),
  faults: [pause({ machine: "storage-a", from: seconds(1), until: seconds(4) })],
  duration: seconds(5),
  seeds: { first: 1, count: 100 },
  cases: [
    {
      system: dynamodb({ firstLeader: "a" }),
      expect: [holds(linearizable), holds(additionsAddUp)],
    },
  ],
});

test("a leader serves no stale reads after a pause", () =>
  void everySeedHolds(counters, { seeds: 2 }));

test("an injected bug is detected and the failure is shrunk", () => {
  const bug = "no-lease-wait";
  assert.throws(
    () => everySeedHolds(counters, { seeds: 2, bug }),
    (error) => {
      assert.ok(error instanceof CheckFailure);
      assert.match(error.message, /fault \(necessary\): storage-a paused/);
      const again = simulate(error.shrunk, { seed: error.seed, bug });
      assert.equal(again.verdict, "broken");
      return true;
    },
  );
});
