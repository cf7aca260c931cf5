/**
 * The test that every system passes, a protocol of one's own too: it answers each kind of request or
 * refuses it, repeats itself event for event, keeps what it acknowledged through a restart, and is as
 * consistent as it says.
 */

import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import type { Verdict } from "../../../properties/property.ts";
import type { CaseRecording } from "../../../properties/result.ts";
import { checksOf, driverOf, underTest } from "../../../properties/system-checks.ts";
import type { Call } from "../../../sim/client/call.ts";
import type { Promised } from "../../../sim/client/driver.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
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
import { counted } from "../../../sim/parts/counted.ts";
import { runScenario } from "../run.ts";
import type { CaseFingerprint } from "../runner/case-fingerprint.ts";
import { type Expectation, holds, scenario } from "../scenario.ts";

/** One thing that was asked of the system. */
export interface ConformanceResult {
  readonly name: string;
  readonly verdict: Verdict;
  /** What was seen, in a sentence. */
  readonly reason: string;
}

export interface ConformanceOptions {
  /** Storage machines of each of three zones. Default 1. */
  readonly machines?: number;
  /** The table that is asked, where the system has several. */
  readonly table?: string;
  /** Runs with random faults. Default 10. */
  readonly seeds?: number;
}

/** Runs the system under small loads and random faults; it conforms if each verdict is "holds". */
export function conformanceOf(
  system: System,
  options: ConformanceOptions = {},
): readonly ConformanceResult[] {
  const run = runnerOf(system, options);
  const rows = [answersEverything(run), repeatsItself(run), keepsWhatItHas(run), keepsItsWord(run)];
  const { isolation = {} } = driverOf(system);
  const levels = Object.keys(isolation).filter((name) => isolation[name] === "linearizable");
  return [...rows, ...levels.map((level) => isolates(run, level))];
}

interface Runner {
  readonly system: System;
  readonly options: ConformanceOptions;
  /** The usual load, on so many keys. */
  loadOn(keys: number): Workload;
  run(asked: Asked): CaseRecording & { readonly fingerprint: CaseFingerprint };
}

interface Asked {
  readonly workload?: Workload;
  /** Of the usual load. */
  readonly level?: Partial<Pick<DrawnWorkload, "reads" | "writeConsistency">>;
  /** In place of the one that is examined. */
  readonly system?: System;
  readonly faults?: readonly FaultSpec[];
  readonly expect?: readonly Expectation[];
  /** Intensity of random faults. Absent: none. */
  readonly randomFaults?: number;
  readonly seed?: number;
  readonly mode?: "fast" | "check";
}

function runnerOf(system: System, options: ConformanceOptions): Runner {
  const { machines = 1, table } = options;
  const loadOn = (keys: number): Workload =>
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
    loadOn,
    run(asked) {
      const { level = {}, faults = [], expect = [], randomFaults, seed = 1, mode = "fast" } = asked;
      const workload = asked.workload ?? { ...loadOn(8), ...level };
      const conformance = scenario({
        name: "conformance",
        question: "Does the system do what is asked of every system?",
        source: "",
        claims: [],
        topology: {
          zones: ["a", "b", "c"].map((name) => ({ name, machines, clients: 2 })),
          withinZone: lognormal({ median: ms(0.1), p99: ms(0.3) }),
          acrossZones: lognormal({ median: ms(0.4), p99: ms(0.8) }),
        },
        workload,
        faults,
        ...(randomFaults === undefined ? {} : { swarm: { intensity: randomFaults } }),
        duration: seconds(4),
        seeds: { first: 1, count: 1 },
        cases: [{ system: asked.system ?? system, expect }],
      });
      const output = runScenario(conformance, { seed, changes: {}, mode, record: true });
      return { ...output.recording.cases[0]!, fingerprint: output.fingerprints[0]! };
    },
  };
}

/** Each kind of request once, and nothing goes wrong: whoever gets no answer at all has been forgotten. */
function answersEverything({ run, system, options: { table } }: Runner): ConformanceResult {
  const item = table === undefined ? { key: "k" } : { key: "k", table };
  const aimed = { ...item, bytes: 100, condition: undefined } as const;
  const paged = { ...item, bytes: 1, consistency: "strong", limit: undefined } as const;
  const page = { ...paged, startAfter: undefined, follow: false } as const;
  const { reads, writes = {} } = driverOf(system);
  const calls: readonly Call[] = [
    { ...aimed, kind: "put" },
    ...Object.keys(writes).map((consistency) => ({ ...aimed, kind: "put", consistency }) as const),
    ...Object.keys(reads).map((consistency) => ({ ...aimed, kind: "get", consistency }) as const),
    { ...aimed, kind: "put", condition: { kind: "absent" } },
    { ...aimed, kind: "delete" },
    { ...aimed, kind: "update", add: 1 },
    { ...page, kind: "query", wanted: { kind: "all" }, backwards: false },
    { ...page, kind: "scan", key: "" },
    { ...aimed, key: "", kind: "transact-get", items: [item] },
    {
      ...aimed,
      key: "",
      kind: "transact-write",
      token: false,
      actions: [{ ...item, kind: "put", bytes: 100, condition: undefined }],
    },
  ];
  // Late enough for an election, and far enough apart for a retry or two.
  const workload = writtenWorkload(
    calls.map((call, index) => ({ at: seconds(2) + ms(150) * index, client: 0, call })),
  );
  const { operations } = run({ workload });
  const asked = operations.filter(({ phase }) => phase === "load");
  const settled = new Set(
    asked
      .filter(({ outcome }) => outcome !== "info")
      .map(({ request, retryOf }) => retryOf ?? request),
  );
  const silent = asked.filter(
    ({ request, retryOf }) => retryOf === undefined && !settled.has(request),
  );
  const kinds = [...new Set(silent.map(({ kind }) => kind))].join(", ");
  const denied = asked.find(
    ({ kind, consistency, error }) =>
      kind === "get" && consistency !== undefined && error === "unsupported",
  );
  const wrong =
    denied === undefined
      ? `no answer to ${kinds}`
      : `declares the read consistency ${denied.consistency} and refuses it`;
  const isFine = silent.length === 0 && denied === undefined;
  return {
    name: "answers or refuses every kind of request",
    verdict: isFine ? "holds" : "broken",
    reason: isFine ? `${counted(settled.size, "request")} settled` : wrong,
  };
}

/** The same seed gives the same events; in check mode every event is handled twice, on frozen state. */
function repeatsItself({ run }: Runner): ConformanceResult {
  const runs = [run({}), run({}), run({ mode: "check" })];
  const [first, , checked] = runs.map(({ result }) => result);
  const isSame =
    new Set(runs.map(({ fingerprint }) => fingerprint.combined + fingerprint.states)).size === 1;
  const stopped = checked?.properties.find(({ name }) => name === "assertions");
  return {
    name: "gives the same events for the same seed",
    verdict: isSame ? "holds" : "broken",
    reason: isSame
      ? `${first?.events} events, three times the same`
      : (stopped?.reason ?? "the fingerprints of its runs differ"),
  };
}

/** All of its machines lose power at once, and come back with their disks. */
function keepsWhatItHas({ run, loadOn, system }: Runner): ConformanceResult {
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: 1 }));
  const { machines } = system.deploy({ zones, clients: 6 });
  const faults = machines.map(({ name }) =>
    crash({ machine: name, from: seconds(2), until: seconds(2.5) }),
  );
  // So many keys that most are written once: a later write would hide that one was lost.
  const workload = loadOn(400);
  const { result } = run({ workload, faults, expect: [holds(acknowledgedWritesSurvive)] });
  const found = result.properties.find(({ name }) => name === acknowledgedWritesSurvive.name)!;
  return {
    name: "keeps acknowledged writes when all machines restart",
    verdict: found.verdict,
    reason: found.reason,
  };
}

/**
 * Whatever its driver calls linearizable is so on every seed; if that is not even its strongest read,
 * at least one seed shows why.
 */
function keepsItsWord({ run, system, options: { seeds = 10 } }: Runner): ConformanceResult {
  const { reads, writes = {} } = driverOf(system);
  const isWeak = reads.strong === "weaker";
  const strong = (levels: Readonly<Record<string, Promised>>): readonly string[] =>
    Object.keys(levels).filter((name) => levels[name] === "linearizable");
  const levels = [
    ...(isWeak ? ["strong"] : strong(reads)).map((name) => ({ reads: name })),
    ...strong(writes).map((name) => ({ writeConsistency: name })),
  ];
  const rows = levels.flatMap((level) =>
    Array.from({ length: seeds }, (_, index) => {
      const { result } = run({
        level,
        seed: index + 1,
        randomFaults: 3,
        expect: [holds(linearizable)],
        ...(isWeak && { system: claimingMore(system) }),
      });
      const wrong = result.properties.find(({ verdict }) => verdict === "broken");
      return { seed: index + 1, verdict: result.verdict, wrong };
    }),
  );
  const broken = rows.find(({ wrong }) => wrong !== undefined);
  const reason =
    broken === undefined
      ? `no check failed on ${seeds} seeds`
      : `seed ${broken.seed}: ${broken.wrong?.name}: ${broken.wrong?.reason}`;
  if (isWeak) {
    const name = "is not linearizable, as it says";
    return { name, verdict: broken === undefined ? "unknown" : "holds", reason };
  }
  const isJudged = rows.some(({ verdict }) => verdict === "holds");
  const verdict = broken !== undefined ? "broken" : isJudged ? "holds" : "unknown";
  return { name: "is linearizable under random faults", verdict, reason };
}

/** Transfers with think time between reads and writes are as if one had run after the other. */
function isolates({ run, options }: Runner, isolation: string): ConformanceResult {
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
    ...(table === undefined ? {} : { table }),
  });
  const expect = [holds(transactionsSerializable)];
  const found = Array.from({ length: seeds }, (_, index) => {
    const { result } = run({ workload, seed: index + 1, randomFaults: 3, expect });
    return result.properties.find(({ name }) => name === transactionsSerializable.name)!;
  });
  const shown =
    found.find(({ verdict }) => verdict === "broken") ??
    found.find(({ verdict }) => verdict === "holds") ??
    found[0]!;
  const { verdict, reason } = shown;
  return { name: `keeps ${isolation} transactions apart under random faults`, verdict, reason };
}

/** The same system, judged as if its strong reads and its writes were linearizable. */
function claimingMore(system: System): System {
  const driver = driverOf(system);
  const reads = { ...driver.reads, strong: "linearizable" } as const;
  return underTest(system, checksOf(system), { ...driver, reads });
}
