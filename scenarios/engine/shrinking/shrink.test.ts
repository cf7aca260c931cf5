import test from "ava";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../run.ts";
import { lockingStore } from "../runner/locking-store.test-helper.ts";
import { holds } from "../scenario.ts";
import { formatScriptOperation } from "./operation-text.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { briefPartition as soon } from "./short-cut.test-helper.ts";
import { shrink } from "./shrink.ts";
import { isTargetFailure, type ShrinkTarget, scriptOptions } from "./trial.ts";

const changes = { bug: "ack-before-quorum" };
const target: ShrinkTarget = {
  scenario: soon,
  chosen: soon.cases[0]!,
  property: "leader-has-all-committed",
  seed: 3,
  changes,
};

/** Returns the time at which the check fails in the original run. */
function breaksAt(): number {
  const { recording } = runScenario({ ...soon, cases: [target.chosen] }, scriptOptions(target));
  const { properties } = recording.result.cases[0]!;
  return properties.find((each) => isTargetFailure(each, target.property))!.at!;
}

const breaks = (of: ShrinkTarget, script: Parameters<typeof scriptedScenario>[2]): boolean =>
  runScenario(
    scriptedScenario(of.scenario, of.chosen, script, of.property),
    scriptOptions(of),
  ).recording.result.cases[0]!.properties.some((each) => isTargetFailure(each, of.property));

test("hundreds of operations and a long partition shrink to a few operations and one fault, all necessary [slow]", (t) => {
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

const short = {
  ...leaderCrash,
  faults: [crash({ machine: "storage-a", from: seconds(1), until: seconds(2) })],
  duration: seconds(2),
};
const early: ShrinkTarget = {
  scenario: short,
  chosen: short.cases[0]!,
  property: "acknowledged-is-durable",
  seed: 1,
  changes,
};

test("shrinking is deterministic and removes faults that do not contribute to the failure [slow]", (t) => {
  const [one, other] = [1, 2].map(() => shrink(early, 30_000, 1_000_000)!);
  t.deepEqual(one!.script, other!.script);
  t.deepEqual(one!.script.faults, []);
  t.is(one!.before.faults, 1);
  t.is(one!.result.fingerprint, other!.result.fingerprint);
});

test("an exhausted budget returns a scenario that still fails and is marked as possibly not minimal [slow]", (t) => {
  const shrunk = shrink(target, breaksAt(), 1)!;
  t.false(shrunk.isMinimal);
  t.true(breaks(target, shrunk.script));
});

test("a passing run cannot be shrunk [slow]", (t) => {
  t.is(shrink({ ...early, changes: {} }, 1_000, 100_000), undefined);
});

test("interactive transactions are preserved and shrunk to the ones that conflict [slow]", (t) => {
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
  const lost: ShrinkTarget = {
    scenario: bank,
    chosen: bank.cases[0]!,
    property,
    seed: 1,
    changes: {},
  };
  const { recording } = runScenario(bank, scriptOptions(lost));
  const found = recording.result.cases[0]!.properties.find((each) =>
    isTargetFailure(each, property),
  )!;
  const { script } = shrink(lost, found.at!, 2_000_000)!;
  const kinds = script.operations.map(({ call }) => call.kind);
  t.true(kinds.includes("transaction"));
  t.true(kinds.length < 12, kinds.join());
  t.true(breaks(lost, script));
  const asked = script.operations.find(({ call }) => call.kind === "transaction")!;
  t.regex(formatScriptOperation(asked), /^[\d.]+ ms client-a-\d transaction \S+, \S+$/);
});
