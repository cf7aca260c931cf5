import test from "ava";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/failover/leader-crash.ts";
import { runScenario } from "../run.ts";
import { lockingStore } from "../runner/locking-store.test-helper.ts";
import { holds } from "../scenario.ts";
import { operationText } from "./operation-text.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { shortCut as soon } from "./short-cut.test-helper.ts";
import { shrink } from "./shrink.ts";
import { isBreach, scriptOptions, type Target } from "./trial.ts";

const changes = { bug: "ack-before-quorum" };
const target: Target = {
  scenario: soon,
  chosen: soon.cases[0]!,
  property: "leader-has-all-committed",
  seed: 3,
  changes,
};

/** When it goes wrong in the whole run. */
function breaksAt(): number {
  const { recording } = runScenario(
    { ...soon, cases: [target.chosen] },
    scriptOptions(target, false),
  );
  const { properties } = recording.result.cases[0]!;
  return properties.find((each) => isBreach(each, target.property))!.at!;
}

const breaks = (of: Target, script: Parameters<typeof scriptedScenario>[2]): boolean =>
  runScenario(
    scriptedScenario(of.scenario, of.chosen, script, of.property),
    scriptOptions(of, false),
  ).recording.result.cases[0]!.properties.some((each) => isBreach(each, of.property));

test("hundreds of operations and a long cut shrink to a few and one, each of them needed", (t) => {
  const shrunk = shrink(target, breaksAt(), 4_000_000)!;
  const { script } = shrunk;
  t.true(shrunk.before.operations > 100);
  t.true(script.operations.length <= 3);
  t.is(script.faults.length, 1);
  t.true(shrunk.isMinimal);
  t.true(breaks(target, script));
  t.false(breaks(target, { ...script, faults: [] }));
  for (const index of script.operations.keys()) {
    t.false(breaks(target, { ...script, operations: script.operations.toSpliced(index, 1) }));
  }
  const [fault] = script.faults;
  t.true(fault?.kind === "cut" && fault.until - fault.from < seconds(3));
});

const short = { ...leaderCrash, duration: seconds(2) };
const early: Target = {
  scenario: short,
  chosen: short.cases[0]!,
  property: "acknowledged-is-durable",
  seed: 1,
  changes,
};

test("the same failure shrinks to the same scenario, and asks no fault that has no part in it", (t) => {
  const [one, other] = [1, 2].map(() => shrink(early, 30_000, 1_000_000)!);
  t.deepEqual(one!.script, other!.script);
  t.deepEqual(one!.script.faults, []);
  t.is(one!.before.faults, 1);
  t.is(one!.result.fingerprint, other!.result.fingerprint);
});

test("a budget that is spent leaves a scenario that still breaks, and says that it may not be the least", (t) => {
  const shrunk = shrink(target, breaksAt(), 1)!;
  t.false(shrunk.isMinimal);
  t.true(breaks(target, shrunk.script));
});

test("what does not break at all cannot be shrunk", (t) => {
  t.is(shrink({ ...early, changes: {} }, 1_000, 100_000), undefined);
});

test("transactions that are asked request by request are kept, and shrunk to those that clash", (t) => {
  const bank = {
    ...leaderCrash,
    topology: {
      zones: [{ name: "a", machines: 1, clients: 4 }],
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    workload: closedLoop({
      mix: { transaction: 1 },
      keys: uniformKeys({ keys: 1 }),
      transactions: {
        items: 4,
        writes: { accounts: 4, opening: 100, amount: 1 },
        think: [ms(1), ms(5)],
        isolation: "read-uncommitted",
      },
      think: constant(ms(5)),
    }),
    faults: [],
    duration: seconds(1),
    cases: [{ system: lockingStore(), expect: [holds(transactionsSerializable)] }],
  };
  const property = transactionsSerializable.name;
  const lost: Target = { scenario: bank, chosen: bank.cases[0]!, property, seed: 1, changes: {} };
  const { recording } = runScenario(bank, scriptOptions(lost, false));
  const found = recording.result.cases[0]!.properties.find((each) => isBreach(each, property))!;
  const { script } = shrink(lost, found.at!, 2_000_000)!;
  const kinds = script.operations.map(({ call }) => call.kind);
  t.true(kinds.includes("transaction"));
  t.true(kinds.length < 12, kinds.join());
  t.true(breaks(lost, script));
  const asked = script.operations.find(({ call }) => call.kind === "transaction")!;
  t.regex(operationText(asked), /^[\d.]+ ms client-a-\d transaction \S+, \S+$/);
});
