/** A mistake in a user's check is an error that names the check, and never a pass. */

import test from "ava";
import { defineInvariant } from "../../../../properties/contracts/invariant.ts";
import {
  defineFinalCheck,
  defineHistoryCheck,
  defineMetricCheck,
  type Finding,
  type MetricCheckInput,
  type Property,
} from "../../../../properties/contracts/property.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { parseScenario } from "../../../scenario-file/scenario-file.ts";
import { runScenario } from "../../run.ts";
import { holds } from "../../scenario.ts";

const about = { name: "mine", statement: "A check of my own.", source: "test" };
const small = "systems: [dynamodb-partition]\nworkload: { rate: 5/s, keys: 2 }\nduration: 1s\n";
const failover = `systems: [dynamodb-partition]
workload: { rate: 15/s, keys: 3 }
faults: [{ at: 0.2s, crash: leader }]
duration: 5s`;

/** Adds the check to the last case. */
async function run(text: string, check?: Property) {
  const scenario = await parseScenario(text);
  const last = scenario.cases.at(-1)!;
  const cases = scenario.cases.with(-1, { ...last, expect: check ? [holds(check)] : last.expect });
  const options = { seed: 1, mode: "fast", record: false } as const;
  return runScenario({ ...scenario, cases }, options).recording.result;
}

const toFinding = (isBroken: boolean): Finding => ({
  verdict: isBroken ? "broken" : "holds",
  checked: 1,
  reason: "",
});

const defineCheckOf = {
  history: (check: () => never) => defineHistoryCheck({ ...about, check }),
  final: (check: () => never) => defineFinalCheck({ ...about, check }),
  metric: (check: () => never) => defineMetricCheck({ ...about, check }),
  plain: (check: () => never): Property => ({ ...about, kind: "history", check }),
};

const passed = toFinding(false);
const badChecks: readonly (readonly [() => unknown, string])[] = [
  [
    () => ({ ...passed, verdict: "failed" }),
    '{ verdict: "failed" }: expected "holds", "broken" or',
  ],
  [() => ({ ...passed, checked: undefined }), "{ checked: undefined }: expected the number"],
  [() => ({ ...passed, checked: Number.NaN }), "{ checked: NaN }: expected the number"],
  [() => ({ ...passed, reason: undefined }), "{ reason: undefined }: expected a sentence"],
  [() => false, "false: expected { verdict, checked, reason }"],
  [() => undefined, "undefined: expected { verdict"],
  [() => "holds", '"holds": expected { verdict'],
  [() => [passed], "an array: expected { verdict"],
  [async () => passed, "a promise: expected a function that is not async"],
  [() => Promise.reject(new Error("late")), "a promise"],
];

for (const [kind, define] of Object.entries(defineCheckOf))
  test(`a ${kind} check must return a finding [check]`, async (t) => {
    t.is(
      (
        await run(
          small,
          define(() => passed as never),
        )
      ).verdict,
      "holds",
    );
    for (const [check, text] of badChecks)
      await t.throwsAsync(run(small, define(check as () => never)), {
        message: (message) => message.startsWith(`the check "mine" returned ${text}`),
        // The command line reports this code as invalid input.
        code: "ERR_QUORATE_UNSUPPORTED",
      });
  });

test("an invariant must return a sentence or undefined, and count a number", async (t) => {
  const runInvariant = (createCheck: (context: { count(by?: number): void }) => unknown) =>
    run(small, defineInvariant({ ...about, createCheck: createCheck as never }));
  const cases: readonly (readonly [Parameters<typeof runInvariant>[0], RegExp])[] = [
    [() => () => false, /^the invariant "mine" returned false: expected a sentence/],
    [() => () => null, /^the invariant "mine" returned null/],
    [() => () => passed, /^the invariant "mine" returned an object/],
    [() => async () => undefined, /^the invariant "mine" returned a promise/],
    [() => ({ afterStep() {}, atEnd: () => true }), /^the invariant "mine" returned true/],
    [() => ({ afterStep() {}, onEnd: () => "wrong" }), /method onEnd: did you mean atEnd\?$/],
    [() => undefined, /^createCheck of the invariant "mine" returned undefined/],
    [async () => () => undefined, /^createCheck of the invariant "mine" returned a promise/],
    [
      ({ count }) =>
        () =>
          count(Number.NaN),
      /^the invariant "mine" counted NaN/,
    ],
  ];
  for (const [createCheck, message] of cases)
    await t.throwsAsync(runInvariant(createCheck), { message });
  t.is(
    (
      await runInvariant(
        ({ count }) =>
          () =>
            count(),
      )
    ).verdict,
    "holds",
  );
  t.is((await runInvariant(() => () => "it is wrong")).verdict, "broken");
});

const failIf = (isBroken: (input: MetricCheckInput) => boolean) =>
  defineMetricCheck({ ...about, check: (input) => toFinding(isBroken(input)) });

test("a check without a check function is an error", async (t) => {
  await t.throwsAsync(run(small, { ...about, kind: "history" } as Property), {
    message: 'the check "mine" has no function named check',
  });
});

test("a metric check receives the plain metrics of the result", async (t) => {
  let received: unknown;
  const check = failIf(({ metrics }) => {
    received = metrics;
    return metrics.longestOutage! > seconds(1);
  });
  const { verdict, cases } = await run(failover, check);
  t.is(verdict, "broken");
  t.deepEqual(received, Reflect.get(cases[0]!, "metrics"));
});

test("a metric check cannot pass on a misspelled or absent metric", async (t) => {
  const exceeds = (name: string) => failIf(({ metrics }) => Reflect.get(metrics, name) > 0);
  await t.throwsAsync(run(small, exceeds("writeLatencyp99")), {
    message: 'in the check "mine", unknown metric "writeLatencyp99": did you mean writeLatencyP99?',
  });
  await t.throwsAsync(run(small, exceeds("writeP99")), { message: /unknown metric "writeP99"/ });
  t.is((await run(small, exceeds("indexLagMax"))).verdict, "unknown");
  await t.throwsAsync(run(small, exceeds("eu-west-1.served")), { message: /did you mean served/ });
  const optional = failIf(({ metrics }) => (metrics.indexLagMax ?? 0) > metrics.requests!);
  for (const check of [optional, exceeds("toJSON"), exceeds("requestsRejected")])
    t.is((await run(small, check)).verdict, "holds");
});

test("a metric check receives the plain metrics of earlier cases", async (t) => {
  const text = `${small}cases: [{ name: slow }, { name: fast, workload: { rate: 20/s } }]`;
  let received: number | undefined;
  const check = defineMetricCheck({
    ...about,
    check(_, earlierCases) {
      received = earlierCases.get("slow")!.metrics.requests;
      return passed;
    },
  });
  const { cases } = await run(text, check);
  t.is(received, cases[0]!.measures.requests!.value);
});

test("reading a metric from the case instead of its metrics is an error", async (t) => {
  const check = failIf((input) => Reflect.get(input, "longestOutage") > seconds(1));
  await t.throwsAsync(run(small, check), {
    message:
      'in the check "mine", a case has no key "longestOutage": write check({ metrics }), and use metrics.longestOutage',
  });
});

test("a count that the other case omits at 0 breaks a limit relative to it [slow]", async (t) => {
  const compare = async (rate: number) => {
    const { cases } = await run(`systems: [dynamodb]
table: { wcu: 10000 }
workload: { rate: ${rate}/s, writes: 1, keys: 1, itemBytes: 100KB, retries: false }
duration: 3s
cases:
  - { name: sharded, workload: { shards: 8 } }
  - { name: one key, expect: { metrics: { requestsThrottled: { relativeTo: sharded, max: 5 } } } }`);
    return cases[1]!.properties.find(({ name }) => name.includes("times that of"))!;
  };
  const [throttled, idle] = [await compare(25), await compare(1)];
  t.is(throttled.verdict, "broken");
  t.regex(
    throttled.reason,
    /^measured \d+ versus 0 in the other case, an unbounded ratio, expected at most 5$/,
  );
  t.is(idle.verdict, "unknown");
});
