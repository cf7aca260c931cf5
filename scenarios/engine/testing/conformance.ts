/**
 * The conformance suite for every system, including user-written protocols. A system must serve or
 * reject each kind of request, be deterministic, keep acknowledged writes across a restart, and
 * provide the consistency that it declares.
 */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import {
  getSystemChecks,
  getSystemDriver,
  underTest,
} from "../../../properties/contracts/system-checks.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import type { Call } from "../../../sim/client/call.ts";
import type { ConsistencyGuarantee } from "../../../sim/client/driver.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import {
  closedLoop,
  type DrawnWorkload,
  openLoop,
  type Workload,
} from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant, lognormal } from "../../../sim/kernel/random/distribution.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { runScenario } from "../run.ts";
import type { CaseFingerprint } from "../runner/simulate/case-fingerprint.ts";
import { type Expectation, holds, scenario } from "../scenario.ts";

/** The result of one conformance requirement. */
export interface ConformanceResult {
  readonly name: string;
  readonly verdict: Verdict;
  /** One sentence that describes what was observed. */
  readonly reason: string;
}

export interface ConformanceOptions {
  /** Storage machines in each of the three zones. Default 1. */
  readonly machines?: number;
  /** The table to use, if the system has several. */
  readonly table?: string;
  /** Number of runs with random faults. Default 10. */
  readonly seeds?: number;
}

/**
 * Runs the system under small workloads and random faults. It conforms if every verdict is "holds".
 */
export function checkConformance(
  system: System,
  options: ConformanceOptions = {},
): readonly ConformanceResult[] {
  validateOptions("checkConformance", options, { machines: true, table: true, seeds: true });
  const run = createRunner(system, options);
  const rows = [
    checkResponds(run),
    checkDeterminism(run),
    checkDurability(run),
    checkDeclaredConsistency(run),
  ];
  const { isolation = {} } = getSystemDriver(system);
  const levels = Object.keys(isolation).filter((name) => isolation[name] === "linearizable");
  return [...rows, ...levels.map((level) => checkIsolation(run, level))];
}

interface Runner {
  readonly system: System;
  readonly options: ConformanceOptions;
  createWorkload(keys: number): Workload;
  run(runRequest: RunRequest): CaseRecording & { readonly fingerprint: CaseFingerprint };
}

interface RunRequest {
  readonly workload?: Workload;
  /** Consistency levels for the default workload. */
  readonly level?: Partial<Pick<DrawnWorkload, "reads" | "writeConsistency">>;
  /** Replaces the system under test. */
  readonly system?: System;
  readonly faults?: readonly FaultSpec[];
  readonly expect?: readonly Expectation[];
  /** Intensity of random faults. Defaults to none. */
  readonly randomFaults?: number;
  readonly seed?: number;
  readonly mode?: "fast" | "check";
}

function createRunner(system: System, options: ConformanceOptions): Runner {
  const { machines = 1, table } = options;
  const createWorkload = (keys: number): Workload =>
    openLoop({
      arrivals: poisson({ perSecond: 100 }),
      mix: { get: 0.4, put: 0.5, conditionalPut: 0.1 },
      reads: "strong",
      keys: uniformKeys({ keys }),
      valueBytes: 100,
      ...(table === undefined ? {} : { table }),
    });
  return {
    system,
    options,
    createWorkload,
    run(runRequest) {
      const { level = {}, faults = [], expect = [], randomFaults } = runRequest;
      const { seed = 1, mode = "fast" } = runRequest;
      const workload = runRequest.workload ?? { ...createWorkload(8), ...level };
      const conformance = scenario({
        name: "conformance",
        question: "Does the system meet the requirements that apply to every system?",

        topology: {
          zones: ["a", "b", "c"].map((name) => ({ name, machines, clients: 2 })),
          withinZone: lognormal({ median: ms(0.1), p99: ms(0.3) }),
          acrossZones: lognormal({ median: ms(0.4), p99: ms(0.8) }),
        },
        workload,
        faults,
        ...(randomFaults === undefined ? {} : { randomFaults: { intensity: randomFaults } }),
        duration: seconds(4),
        seeds: { first: 1, count: 1 },
        cases: [{ system: runRequest.system ?? system, expect }],
      });
      const output = runScenario(conformance, { seed, mode, record: true });
      return { ...output.recording.cases[0]!, fingerprint: output.fingerprints[0]! };
    },
  };
}

/** Sends each kind of request once, without faults. Every request must get a response. */
function checkResponds({ run, system, options: { table } }: Runner): ConformanceResult {
  const item = table === undefined ? { key: "k" } : { key: "k", table };
  const itemRequest = { ...item, bytes: 100, condition: undefined } as const;
  const paged = { ...item, bytes: 1, consistency: "strong", limit: undefined } as const;
  const page = { ...paged, startAfter: undefined, follow: false } as const;
  const { reads, writes = {} } = getSystemDriver(system);
  const calls: readonly Call[] = [
    { ...itemRequest, kind: "put" },
    ...Object.keys(writes).map(
      (consistency) => ({ ...itemRequest, kind: "put", consistency }) as const,
    ),
    ...Object.keys(reads).map(
      (consistency) => ({ ...itemRequest, kind: "get", consistency }) as const,
    ),
    { ...itemRequest, kind: "put", condition: { kind: "absent" } },
    { ...itemRequest, kind: "delete" },
    { ...itemRequest, kind: "update", add: 1 },
    { ...page, kind: "query", wanted: { kind: "all" }, backwards: false },
    { ...page, kind: "scan", key: "" },
    { ...itemRequest, key: "", kind: "transact-get", items: [item] },
    {
      ...itemRequest,
      key: "",
      kind: "transact-write",
      token: false,
      actions: [{ ...item, kind: "put", bytes: 100, condition: undefined }],
    },
  ];
  // Start late enough for an election, and space the requests to allow a retry or two.
  const workload = scriptedWorkload(
    calls.map((call, index) => ({ at: seconds(2) + ms(150) * index, client: 0, call })),
  );
  const { operations } = run({ workload });
  const workloadAttempts = operations.filter(({ phase }) => phase === "load");
  // The outcome "info" means that the attempt got no definite response.
  const answeredRequests = new Set(
    workloadAttempts
      .filter((attempt) => attempt.outcome !== "info" || isUnsatisfiable(attempt))
      .map(({ request, retryOf }) => retryOf ?? request),
  );
  const unanswered = workloadAttempts.filter(
    ({ request, retryOf }) => retryOf === undefined && !answeredRequests.has(request),
  );
  const kinds = [...new Set(unanswered.map(({ kind }) => kind))].join(", ");
  const rejectedRead = workloadAttempts.find(
    ({ kind, consistency, error }) =>
      kind === "get" && consistency !== undefined && error === "unsupported",
  );
  const failure =
    rejectedRead === undefined
      ? `no response to ${kinds}`
      : `declares the read consistency level ${rejectedRead.consistency} but rejects it`;
  const passes = unanswered.length === 0 && rejectedRead === undefined;
  return {
    name: "serves or rejects every kind of request",
    verdict: passes ? "holds" : "broken",
    reason: passes ? `${counted(answeredRequests.size, "request")} served or rejected` : failure,
  };
}

/** The write level needs more replicas than the test's topology has, and the system said so. */
const isUnsatisfiable = ({ error }: { readonly error: string | undefined }): boolean =>
  error?.startsWith("unsatisfiable") === true;

/**
 * The same seed must give the same events. Check mode also handles every event twice, on frozen
 * state.
 */
function checkDeterminism({ run }: Runner): ConformanceResult {
  const runs = [run({}), run({}), run({ mode: "check" })];
  const [first, , checkModeResult] = runs.map(({ result }) => result);
  const isSame =
    new Set(runs.map(({ fingerprint }) => fingerprint.combined + fingerprint.states)).size === 1;
  const assertionResult = checkModeResult?.properties.find(({ name }) => name === "assertions");
  return {
    name: "gives the same events for the same seed",
    verdict: isSame ? "holds" : "broken",
    reason: isSame
      ? `three runs gave the same ${first?.events} events`
      : (assertionResult?.reason ?? "runs with the same seed have different fingerprints"),
  };
}

/** All machines lose power at once and restart with their disks intact. */
function checkDurability({ run, createWorkload, system }: Runner): ConformanceResult {
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: 1 }));
  const { machines } = system.deploy({ zones, clients: 6 });
  const faults = machines.map(({ name }) =>
    crash({ machine: name, from: seconds(2), until: seconds(2.5) }),
  );
  // Use enough keys that most are written only once, because a later write would hide a lost one.
  const workload = createWorkload(400);
  const { result } = run({ workload, faults, expect: [holds(acknowledgedWritesSurvive)] });
  const checkResult = result.properties.find(
    ({ name }) => name === acknowledgedWritesSurvive.name,
  )!;
  return {
    name: "keeps acknowledged writes when all machines restart",
    verdict: checkResult.verdict,
    reason: checkResult.reason,
  };
}

/**
 * Every level that the driver declares linearizable must be linearizable on every seed. If even the
 * strongest read is declared weaker, at least one seed must show a violation.
 */
function checkDeclaredConsistency({
  run,
  system,
  options: { seeds = 10 },
}: Runner): ConformanceResult {
  const { reads, writes = {} } = getSystemDriver(system);
  const isWeak = reads.strong === "weaker";
  const listLinearizableLevels = (
    levels: Readonly<Record<string, ConsistencyGuarantee>>,
  ): readonly string[] => Object.keys(levels).filter((name) => levels[name] === "linearizable");
  const levels = [
    ...(isWeak ? ["strong"] : listLinearizableLevels(reads)).map((name) => ({ reads: name })),
    ...listLinearizableLevels(writes).map((name) => ({ writeConsistency: name })),
  ];
  const rows = levels.flatMap((level) =>
    Array.from({ length: seeds }, (_, index) => {
      const { result } = run({
        level,
        seed: index + 1,
        randomFaults: 3,
        expect: [holds(linearizable)],
        ...(isWeak && { system: declareLinearizable(system) }),
      });
      const failure = result.properties.find(({ verdict }) => verdict === "broken");
      return { seed: index + 1, verdict: result.verdict, failure };
    }),
  );
  const firstFailure = rows.find(({ failure }) => failure !== undefined);
  const reason =
    firstFailure === undefined
      ? `no check failed on ${seeds} seeds`
      : `seed ${firstFailure.seed}: ${firstFailure.failure?.name}: ${firstFailure.failure?.reason}`;
  if (isWeak) {
    const name = "is not linearizable, as declared";
    return { name, verdict: firstFailure === undefined ? "unknown" : "holds", reason };
  }
  const wasChecked = rows.some(({ verdict }) => verdict === "holds");
  const verdict = firstFailure !== undefined ? "broken" : wasChecked ? "holds" : "unknown";
  return { name: "is linearizable under random faults", verdict, reason };
}

/** Transfers with think time between their reads and writes must be serializable. */
function checkIsolation({ run, options }: Runner, isolation: string): ConformanceResult {
  const { seeds = 10, table } = options;
  const workload = closedLoop({
    mix: { transaction: 1 },
    keys: uniformKeys({ keys: 1 }),
    transactions: {
      items: 4,
      writes: { accounts: 4, opening: 100, amount: 1 },
      think: [ms(0), ms(5)],
      isolation,
    },
    think: constant(ms(20)),
    reads: "strong",
    ...(table === undefined ? {} : { table }),
  });
  const expect = [holds(transactionsSerializable)];
  const checkResults = Array.from({ length: seeds }, (_, index) => {
    const { result } = run({ workload, seed: index + 1, randomFaults: 3, expect });
    return result.properties.find(({ name }) => name === transactionsSerializable.name)!;
  });
  const reported =
    checkResults.find(({ verdict }) => verdict === "broken") ??
    checkResults.find(({ verdict }) => verdict === "holds") ??
    checkResults[0]!;
  const { verdict, reason } = reported;
  return { name: `isolates ${isolation} transactions under random faults`, verdict, reason };
}

/**
 * Returns the same system with its strong reads declared linearizable, so that they are checked as
 * such.
 */
function declareLinearizable(system: System): System {
  const driver = getSystemDriver(system);
  const reads = { ...driver.reads, strong: "linearizable" } as const;
  return underTest(system, getSystemChecks(system), { ...driver, reads });
}
