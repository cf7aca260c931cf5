import test from "ava";
import {
  BrokenPromise,
  dynamodb,
  everySeedHolds,
  type HistoryProperty,
  holds,
  ms,
  type Scenario,
  seconds,
  simulate,
} from "../testing/api.ts";
import { abd } from "./abd.test-helper.ts";
import { describeScript } from "./script-text.ts";
import { type Shrunk, shrink } from "./shrink.ts";

function shrinkRun(
  scenario: Scenario,
  property: string,
  seed: number,
  changes: Record<string, string> = {},
): Shrunk | undefined {
  const { properties, virtualTime } = simulate(scenario, { seed, changes }).cases[0]!;
  const { at = virtualTime } = properties.find(
    ({ name, verdict }) => name === property && verdict === "broken",
  )!;
  return shrink({ scenario, chosen: scenario.cases[0]!, property, seed, changes }, at, 1_000_000);
}

test("a missing write-back shrinks to one write, two reads and the lost messages", (t) => {
  const { script, before, isMinimal } = shrinkRun(
    { ...abd, swarm: { intensity: 3 } },
    "linearizable",
    42,
  )!;
  t.is(before.operations, 379);
  t.true(isMinimal);
  t.deepEqual(
    script.operations.map(({ call }) => call.kind),
    ["put", "get", "get"],
  );
  t.deepEqual(
    script.faults.map(({ kind }) => kind),
    ["packet-loss"],
  );
  t.regex(
    describeScript(script, before, () => true).join("\n"),
    /r649: packet-loss affects message store from node-a to node-[bc]/,
  );
});

test("error.least carries its draws, so it fails again, also in check mode [long]", (t) => {
  const { least, message } = t.throws(() => everySeedHolds(abd, { seeds: [42], weather: 3 }), {
    instanceOf: BrokenPromise,
  });
  t.regex(message, /\nShrunk to 3 requests and 1 fault in /);
  t.is(simulate(least, { seed: 42, check: true }).verdict, "broken");
});

/** Fails when writes are too fast to be replicated, but also, wrongly, when there are few writes. */
const slowWrites: HistoryProperty = {
  kind: "history",
  name: "slow-writes",
  statement: "At least three writes after the election wait for another zone.",
  source: "a test",
  judge({ operations }) {
    const slow = operations.filter(
      ({ kind, invoked, completed = 0 }) =>
        kind === "put" && invoked > ms(300) && completed - invoked > ms(40),
    );
    return { verdict: slow.length >= 3 ? "holds" : "broken", checked: 1, reason: "" };
  },
};

const farZones = (property: HistoryProperty): Scenario => ({
  ...abd,
  topology: {
    ...abd.topology,
    zones: abd.topology.zones.map((zone, index) => ({ ...zone, clients: index === 0 ? 1 : 0 })),
    acrossZones: { kind: "constant", value: ms(20) },
  },
  duration: ms(600),
  settle: seconds(1),
  finalReads: ms(200),
  cases: [{ system: dynamodb(), expect: [holds(property)] }],
});

test("a failure is never shrunk into one that also occurs without the injected bug", (t) => {
  const { script } = shrinkRun(farZones(slowWrites), "slow-writes", 1, {
    bug: "ack-before-quorum",
  })!;
  t.deepEqual(
    script.operations.map(({ call }) => call.kind),
    ["put", "put", "put"],
  );
  t.is(script.length + script.settle, ms(1_600), "the final reads start no earlier");
});

test("a numeric expectation is not shrunk without a run to compare with", (t) => {
  const nearZones = { ...farZones({ ...slowWrites, isNumeric: true }), topology: abd.topology };
  t.is(shrinkRun(nearZones, "slow-writes", 1), undefined);
});
