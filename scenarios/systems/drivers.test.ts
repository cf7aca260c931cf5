import test from "ava";
import { underTest } from "../../properties/contracts/system-checks.ts";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../sim/client/workload/scripted-workload.ts";
import { crash } from "../../sim/faults/crash.ts";
import { networkPartition } from "../../sim/faults/cut.ts";
import { kill } from "../../sim/faults/kill.ts";
import { pause } from "../../sim/faults/pause.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { ms, seconds } from "../../sim/kernel/time.ts";
import {
  between,
  createTopology,
  createWorkload,
  findCheck,
} from "../engine/fuzz/explicit-run.test-helper.ts";
import {
  describeClientSettings,
  resolveClientSettings,
} from "../engine/runner/prepare/client-settings.ts";
import { cassandra } from "./cassandra.ts";
import { dynamo } from "./dynamo.ts";
import { runWithHistory } from "./history-run.test-helper.ts";
import { relational } from "./relational.ts";

const oneKey = { keys: uniformKeys({ keys: 1 }) };
const stalls = [
  pause({ machine: "storage-b-1", ...between(500, 6_500) }),
  pause({ machine: "storage-c-1", ...between(500, 6_500) }),
  crash({ machine: "storage-a-1", ...between(7_500, 7_800) }),
];

for (const [system, timeout, attempts, retryOnUnknownOutcome] of [
  [cassandra({ writeConsistency: "QUORUM" }), "2s", "2", "none"],
  [dynamo(), "1s", "2", "idempotent"],
  [relational({ synchronousStandbys: 1, lockService: "shared" }), "5s", "3", "none"],
] as const) {
  test(`${system.name} clients have their own defaults and sources`, (t) => {
    const shown = describeClientSettings(system, resolveClientSettings(system, {}, {}));
    t.like(Object.fromEntries(shown.map(({ name, value }) => [name, value])), {
      "client.timeout": timeout,
      "client.attempts": attempts,
      "client.retryOnUnknownOutcome": retryOnUnknownOutcome,
    });
    t.deepEqual(
      shown.filter(({ source, isDefault }) => /AWS|SDK|sdk/.test(source) || !isDefault),
      [],
    );
  });
}

for (const system of [
  cassandra({ writeConsistency: "QUORUM" }),
  cassandra({ writeConsistency: "QUORUM", defaultIdempotence: true }),
  relational({
    synchronousStandbys: 1,
    lockService: "shared",
    leaderLockRenewalInterval: seconds(1),
    crashRecoveryDuration: ms(0),
  }),
]) {
  const marked = system.settings.some(
    (each) => each.name === "defaultIdempotence" && !each.isDefault,
  );
  test(`${system.name}${marked ? " with idempotent statements" : ""} applies an increment twice only if the application retries it [check]`, (t) => {
    const countExcess = (client: { readonly retryOnUnknownOutcome?: "all" }): number => {
      const workload = createWorkload({ update: 1 }, oneKey, 10);
      const { operations } = runWithHistory({
        system,
        workload,
        faults: stalls,
        duration: seconds(9),
        client,
      });
      const updates = operations.filter(({ kind }) => kind === "update");
      t.true(updates.some(({ outcome }) => outcome === "info"));
      const final = operations.findLast(
        ({ phase, outcome }) => phase === "audit" && outcome === "ok",
      );
      return Number(final!.result) - updates.filter(({ attempt }) => attempt === 0).length;
    };
    t.true(countExcess({}) <= 0);
    t.true(countExcess({ retryOnUnknownOutcome: "all" }) > 0);
  });
}

test("a Dynamo client repeats a plain put after an unknown outcome, but never an increment [slow]", (t) => {
  const countRepeats = (mix: { readonly put: 1 } | { readonly increment: 1 }): number => {
    const { operations } = runWithHistory({
      system: dynamo(),
      workload: createWorkload(mix, oneKey, 200),
      faults: [
        pause({ machine: "storage-b-1", ...between(300, 1_500) }),
        crash({ machine: "storage-c-1", ...between(1_600, 1_900) }),
      ],
      duration: seconds(2),
    });
    const unknown = operations.filter(({ kind, outcome }) => kind === "put" && outcome === "info");
    t.true(unknown.length > 0);
    return operations.filter(({ retryOf }) => unknown.some((each) => each.request === retryOf))
      .length;
  };
  t.true(countRepeats({ put: 1 }) > 0);
  t.is(countRepeats({ increment: 1 }), 0);
});

test("Cassandra retries only idempotent statements, and only after a closed connection [slow]", (t) => {
  const listRetried = (defaultIdempotence: boolean, fault: FaultSpec): readonly string[] => {
    const { operations } = runWithHistory({
      system: cassandra({ writeConsistency: "QUORUM", defaultIdempotence, tokenAware: false }),
      workload: createWorkload({ get: 1, put: 1, conditionalPut: 1 }),
      faults: [pause({ machine: "storage-b-1", ...between(100, 600) }), fault],
      duration: seconds(3),
    });
    t.true(operations.some(({ outcome }) => outcome === "info"));
    // A machine that lost power resets its connections once it is back.
    const retries = operations.filter(
      ({ attempt, invoked }) => attempt > 0 && invoked < seconds(3),
    );
    const kinds = retries.map(({ kind, condition }) => (condition ? "conditional" : kind));
    return [...new Set(kinds)].sort();
  };
  const outage = { machine: "storage-b-1", ...between(500, 3_000) };
  t.deepEqual(listRetried(false, kill(outage)), []);
  t.deepEqual(listRetried(true, kill(outage)), ["get", "put"]);
  t.deepEqual(listRetried(true, crash(outage)), []);
});

test("a Cassandra retry keeps its timestamp, so it does not overwrite a later write", (t) => {
  const put = { kind: "put", key: "k", condition: undefined, bytes: 10 } as const;
  const readFinalValue = (timestampSource: "client" | "coordinator") => {
    const { operations, result } = runWithHistory({
      system: cassandra({
        writeConsistency: "QUORUM",
        defaultIdempotence: true,
        clockError: ms(0),
        timestampSource,
      }),
      workload: scriptedWorkload([
        { at: ms(100), client: 0, call: { ...put, value: "earlier" } },
        { at: ms(1_000), client: 1, call: { ...put, value: "later" } },
      ]),
      faults: [
        networkPartition({
          groups: [["driver-a"], ["storage-a-1", "storage-b-1", "storage-c-1"]],
          ...between(90, 200),
        }),
      ],
      // The first attempt is lost, and the application retries it after the timeout.
      topology: { ...createTopology(1, 1, 1), transport: "datagrams" },
      client: { retryOnUnknownOutcome: "all" },
      duration: seconds(3),
    });
    t.true(operations.some(({ attempt, outcome }) => attempt === 1 && outcome === "ok"));
    t.is(result.verdict, "holds");
    return operations.findLast(({ phase }) => phase === "audit")!.result;
  };
  t.is(readFinalValue("client"), "later");
  t.is(readFinalValue("coordinator"), "earlier");
});

test("final reads are retried until they succeed, even if the driver retries nothing", (t) => {
  const system = relational({
    synchronousStandbys: 1,
    lockService: "shared",
    leaderLockTtl: seconds(1),
    leaderLockRenewalInterval: ms(300),
    healthCheckInterval: ms(100),
  });
  // With a guarantee of recovery, the final reads would wait until the database is back.
  const guarantees = system.checks.guarantees!.filter(({ kind }) => kind !== "recovery");
  const { operations, result } = runWithHistory({
    system: underTest(system, { ...system.checks, guarantees }, system.driver),
    workload: createWorkload({ put: 1 }),
    faults: [
      crash({ machine: "storage-a-1", ...between(1_900, 2_000) }),
      crash({ machine: "storage-b-1", ...between(1_900, 2_000) }),
    ],
    client: { retries: false, timeout: ms(5) },
    settle: ms(1),
    finalReads: seconds(4),
  });
  const finalReads = operations.filter(({ phase }) => phase === "audit");
  t.true(finalReads.some(({ attempt }) => attempt > 0));
  t.is(finalReads.filter(({ outcome }) => outcome === "ok").length, 4);
  t.is(findCheck(result, "acknowledged-writes-survive")?.verdict, "holds");
});
