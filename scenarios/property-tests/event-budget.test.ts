import test from "ava";
import * as fc from "fast-check";
import type { Address, Role } from "../../sim/kernel/role.ts";
import { createSimulation } from "../../sim/kernel/simulation.ts";
import { ms, type SimTime, seconds } from "../../sim/kernel/time.ts";
import { place } from "../../sim/kernel/topology.ts";
import { mapDeployment } from "../engine/overrides/map-deployment.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../engine/runner/prepare/simulation-options.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { buildDescription } from "../scenario-file/build-scenario.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";
import type { GeneratedOptions } from "./generated-options.ts";

const base = { systems: "dynamodb-partition", workload: { rate: 20 }, duration: "2s", seed: 1 };
const build = (keys: object) => buildDescription({ ...base, ...keys }, {});
const check = (keys: object, options: GeneratedOptions) => () =>
  everyScenarioHolds(fc.constant({ ...base, ...keys }), { runs: 1, ...options });

const fiveNodes = { topology: { zones: { a: 2, b: 2, c: 1 } }, workload: { rate: 2 } };

/** After a second, sends itself 100,000 messages per second. */
const echo: Role<Address, { readonly kind: "echo" }, never, object> = {
  name: "echo",
  start(self, _setup, _disk, _at, effects) {
    effects.setTimer("begin", seconds(1), seconds(1));
    return self;
  },
  handle(self, { kind }, effects) {
    if (kind !== "timer") return;
    for (let count = 0; count < 100; count += 1) effects.send(self, { kind: "echo" });
    effects.setTimer("repeat", ms(1), ms(1));
  },
};

function buildStorm(...faults: object[]) {
  const scenario = build({ systems: "postgres", workload: { rate: 2 }, faults, duration: "60s" });
  const cases = scenario.cases.map((each) => ({
    ...each,
    system: mapDeployment(each.system, (deployment) => {
      const machine = deployment.machines[0]!.name;
      const storm = place({ address: "echo" as Address, machine, role: echo, setup: {} });
      return { ...deployment, placements: [...deployment.placements, storm] };
    }),
  }));
  return { ...scenario, cases };
}

test("the default budget stops a message storm, and the error names its message [slow]", (t) => {
  t.timeout(300_000);
  t.throws(() => everyScenarioHolds(fc.constant(buildStorm())), {
    message: /^A run exceeded its budget of [12],\d{3},\d{3} events .* message was "echo"/,
  });
});

test("the budget also stops the probe that resolves a role after a storm [slow]", (t) => {
  const storm = buildStorm({ at: "55s", pause: "follower", for: "1s" });
  const [only] = prepare({ ...storm, drawBudget: 60_000 }, { seed: 1, changes: {} });
  t.is(only!.assembled.schedule.length, 1);
});

test("the error has the draw's file, and a value of maxEvents with which the draw passes [slow]", async (t) => {
  const { message } = t.throws(check({}, { maxEvents: 500 }));
  t.regex(message, /most frequent message was "[a-z-]+" \(\d+ times\).* \{ maxEvents: 5000 \}/);
  t.regex(message, /^replay: .*\{ seed: 1, path: "0", maxEvents: 500 \}/m);
  t.regex(message, /quorate run scenario.yaml --max-events 500$/m);
  const printed = await parseScenario(message.slice(message.indexOf("# Save as")));
  t.is(simulate(printed).fingerprint, simulate(build({})).fingerprint);
  for (const maxEvents of [5_000, Number.POSITIVE_INFINITY]) t.notThrows(check({}, { maxEvents }));
});

for (const [name, keys, change] of [
  [
    "a longer workload",
    { faults: [{ at: "1.5s", crash: "leader" }], expect: { maxOutage: "9s" } },
    /^duration: (?!2s)/m,
  ],
  [
    "readBack",
    {
      systems: "cassandra:QUORUM",
      workload: { rate: 20, keys: 5 },
      expect: { holds: "linearizable" },
    },
    /readBack/,
  ],
] as const)
  test(`a repetition with ${name} has the budget too [check]`, (t) => {
    const { message } = t.throws(check(keys, { maxEvents: simulate(build(keys)).events }));
    t.regex(message, /^A run exceeded its budget/);
    t.regex(message, change);
  });

test("a violation before the budget ends is reported and shrunk [slow]", (t) => {
  const scenario = build({ duration: "20s" });
  const bug = { bug: "ack-before-quorum" };
  const cases = scenario.cases.map((each) => ({ ...each, system: each.system.with(bug) }));
  const drawn = fc.constant({ ...scenario, cases });
  const { result } = t.throws(() => everyScenarioHolds(drawn, { maxEvents: 1_000 }), {
    instanceOf: CheckFailure,
    message: /Shrunk to 1 request/,
  });
  t.true(result.events < 1_100);
});

test("shrinking discards a candidate that exceeds the budget [slow]", (t) => {
  const drawn = fc.noBias(fc.nat(1_000)).map((size) => ({
    ...base,
    workload: { rate: size === 0 ? 500 : 20 },
    faults: [{ at: "1.5s", crash: "leader" }],
    expect: { maxOutage: "100ms" },
  }));
  t.throws(() => everyScenarioHolds(drawn), { message: /rate: 500/ });
  t.throws(() => everyScenarioHolds(drawn, { maxEvents: 5_000 }), {
    instanceOf: CheckFailure,
    message: /rate: 20/,
  });
});

for (const systems of ["dynamodb", "dynamo", "cassandra", "mongodb", "postgres"])
  test(`five more minutes of ${systems} use less than a quarter of the default budget`, (t) => {
    const scenario = { ...build({ ...fiveNodes, systems }), drawBudget: "estimated" as const };
    const { assembled } = prepare(scenario, { seed: 1, changes: {} })[0]!;
    const run = createSimulation({ ...toSimulationOptions(assembled), seed: 1, mode: "fast" });
    run.runUntil((assembled.phases.end + seconds(300)) as SimTime);
    t.true(4 * run.events < assembled.drawBudget!, `${run.events} of ${assembled.drawBudget}`);
  });

test("a request that is retried throughout an outage adds more budget than it uses [slow]", (t) => {
  const [low, high] = [1, 2].map((rate) => {
    const scenario = build({
      systems: "dynamodb",
      client: { sdk: "java" },
      workload: { rate, writes: "100%" },
      faults: [{ at: "1s", kill: ["storage-a", "storage-b"] }],
      duration: "40s",
    });
    const [only] = prepare({ ...scenario, drawBudget: "estimated" }, { seed: 1, changes: {} });
    return only!.assembled.drawBudget! - simulate(scenario).events;
  });
  t.true(high! > low!, `${low} and ${high} events are left`);
});

test("an invalid maxEvents is rejected", (t) => {
  for (const maxEvents of [0, -1, 1.5, Number.NaN, "1M", null])
    t.throws(check({}, { maxEvents: maxEvents as number }), {
      instanceOf: RangeError,
      message: /maxEvents/,
    });
});
