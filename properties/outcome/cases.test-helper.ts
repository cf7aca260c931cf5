/** Constructs facts and results without a simulation. The defaults describe a healthy case. */

import type {
  CaseFacts,
  FailureCount,
  Loss,
  Overload,
  QueryFacts,
  RequestFacts,
} from "../results/case-facts.ts";
import type { Incident } from "../results/incident.ts";
import type { Measure } from "../results/measure.ts";
import type {
  CaseResult,
  FaultBand,
  PropertyResult,
  RunCapacity,
  RunEvidence,
  RunResult,
  SettingUsed,
} from "../results/run-result.ts";
import type { BurstFacts, LagFacts, SideFacts, ThrottlingFacts } from "../results/table-facts.ts";

/** Converts a period in seconds to µs. */
export const span = (from: number, until: number) => ({ from: from * 1e6, until: until * 1e6 });

export const zones = (...names: string[]) => ({ kind: "zone", names }) as const;

export const failure = (
  cause: FailureCount["cause"],
  count: number,
  reason = "no-leader",
): FailureCount => ({ cause, count, reason, access: "write" });

/** The facts of 1,000 requests. All except the failures were served. */
export function requests(rest: Partial<RequestFacts> = {}): { requests: RequestFacts } {
  const { failures = [], total = 1_000 } = rest;
  const served = failures.reduce((sum, { count }) => sum - count, total);
  return { requests: { total, served, failures, throttledAttempts: 0, longestWait: 0, ...rest } };
}

export const failing = (...failures: FailureCount[]) => requests({ failures });

/** The facts of 400 acknowledged writes. */
export const writes = (rest: Partial<CaseFacts["writes"]> = {}) => ({
  writes: { acknowledged: 400, checked: 400, losses: [], ...rest },
});

export const losing = (counts: Partial<Record<Loss["kind"], number>>) =>
  writes({ losses: Object.entries(counts).map(([kind, count]) => ({ kind, count }) as Loss) });

export const linearizability = (verdict: PropertyResult["verdict"], notGuaranteed?: string) => ({
  linearizability: { verdict, reason: "", ...(notGuaranteed && { notGuaranteed }) },
});

export const linearizable = linearizability("holds");

export const stale = (share: number) => ({ staleness: { share, reads: "all" } }) as const;

export const takeovers = (...times: number[]) => ({
  leadership: {
    title: "leader",
    first: ["a"],
    takeovers: times.map((at) => ({ machine: "b", at })),
    failovers: times.length,
  },
});

export const side = (
  position: SideFacts["position"],
  zone: string,
  rest: Partial<SideFacts> = {},
): SideFacts => ({
  ...(position && { position }),
  places: zones(zone),
  reads: { sent: 60, served: 60 },
  writes: { sent: 40, served: 40 },
  ...rest,
});

export const cp = {
  ...linearizable,
  sides: [
    side("majority", "a", { isAvailable: true }),
    side("minority", "b", { isAvailable: false }),
  ],
};

export const lag = (
  kind: LagFacts["kind"],
  max: number,
  rest: Partial<LagFacts> = {},
): LagFacts => ({
  kind,
  name: kind === "index" ? "byDate" : "eu",
  count: 1,
  p10: 1e3,
  p50: 5e3,
  p99: 9e3,
  max,
  maxFrom: 4e6,
  ...rest,
});

export const queries = (
  source: QueryFacts["source"],
  rest: Partial<QueryFacts> = {},
): QueryFacts => ({
  source,
  total: 50,
  stale: 0,
  outdated: 0,
  incomplete: 0,
  withoutOwnWrite: 0,
  unchecked: 0,
  ...rest,
});

export const table = { kind: "table", name: "orders" } as const;
export const gsi = { kind: "gsi", name: "byDate" } as const;

export const limit = (rest: Partial<ThrottlingFacts> = {}): ThrottlingFacts => ({
  limit: "partition",
  resource: table,
  access: "write",
  affects: "requests",
  attempts: 90,
  ...span(2, 7),
  ...rest,
});

export const burst: BurstFacts = {
  limit: "table",
  resource: table,
  access: "write",
  capacity: 100,
  demand: 154,
  ...span(2, 7),
};

export const overload: Overload = {
  kind: "table",
  resource: "orders",
  unit: "WCU",
  demand: 30,
  supply: 20,
};

export const busy = { machine: "a", resource: "CPU", load: 0.876, maxBacklog: 3e6 } as const;
export const saturated = { busiestResource: { ...busy, saturated: span(2, 7) } };

export const fault = (name: string, from: number, about = "a"): FaultBand => ({
  name,
  about,
  summary: `a ${name} hit ${about}`,
  label: name,
  family: "other",
  ...span(from, from + 1),
});

export const incident = (kind: Incident["kind"], rest: Partial<Incident> = {}): Incident => ({
  id: kind,
  kind,
  ...span(2, 7),
  scope: {},
  cause: {},
  count: 8,
  examples: [],
  ...rest,
});

export const check = (name: string, rest: Partial<PropertyResult> = {}): PropertyResult => ({
  name,
  kind: "history",
  statement: "",
  source: "",
  verdict: "holds",
  expected: "holds",
  because: undefined,
  checked: 1_000,
  reason: "",
  at: undefined,
  operations: [],
  order: [],
  ...rest,
});

/** A check that failed unexpectedly. Its violation reads "loss violated", for example. */
export const violated = (
  aspect: NonNullable<PropertyResult["aspect"]>,
  rest: Partial<PropertyResult> = {},
) => check(aspect, { verdict: "broken", aspect, violation: `${aspect} violated`, ...rest });

export const predicted = { verdict: "broken", expected: "broken" } as const;
export const allowed = { ...predicted, notGuaranteed: "w is 1", because: "w is 1" };
export const stop = check("runs to its end", { kind: "sometimes", verdict: "unknown" });

export const setting = (name: string, value: string) => ({ name, value }) as SettingUsed;
export const withBug = { result: { settings: [setting("bug", "early-ack")] } };

export const evidence = (rest: Partial<RunEvidence> = {}): RunEvidence => ({
  faults: 1,
  requestsServed: 50,
  writesAttempted: 40,
  writesAcknowledged: 30,
  writesReadBack: 20,
  skipped: [],
  ...rest,
});

export const capacity = (isYes: boolean, rest: Partial<RunCapacity> = {}) => ({
  capacity: {
    isYes,
    sentence: isYes ? "Yes." : "No.",
    throttledShare: 0,
    missesTargets: false,
    ...rest,
  },
});

export const subject = (rest: Partial<RunResult["subject"]> = {}) => ({
  subject: { clauses: ["sync was slower"], covers: [], ...rest },
});

/** The facts of a case, and the other parts of its result. */
export type Sketch = { [Name in keyof CaseFacts]?: CaseFacts[Name] | undefined } & {
  /** A number is a count. */
  metrics?: Record<string, number | Measure>;
  checks?: readonly PropertyResult[];
  result?: Partial<CaseResult>;
};

export const createFacts = (sketch: Sketch) =>
  ({ ...requests(), ...writes(), ...sketch }) as CaseFacts;

export function createCase({ metrics = {}, checks = [], result, ...facts }: Sketch): CaseResult {
  const measures = Object.entries(metrics).map(([name, value]) => [
    name,
    typeof value === "number" ? { value, unit: "count" } : value,
  ]);
  return {
    name: "A",
    system: "store",
    verdict: "holds",
    sentence: "",
    fingerprint: "",
    events: 0,
    virtualTime: 20e6,
    properties: checks,
    facts: createFacts(facts),
    measures: Object.fromEntries(measures),
    faults: [],
    settings: [],
    ...result,
  };
}

/** The cases are named A, B, C and so on. */
export const createRun = (cases: readonly Sketch[], rest: Partial<RunResult> = {}): RunResult => ({
  tool: "quorate",
  version: "",
  scenario: "demo",
  question: "",
  source: "",
  seed: 7,
  configHash: "",
  fingerprint: "f00d",
  verdict: "holds",
  sentence: "The sentence.",
  events: 0,
  virtualTime: 20e6,
  replay: "quorate run demo",
  cases: cases.map((each, index) => ({
    ...createCase(each),
    name: String.fromCharCode(65 + index),
  })),
  ...rest,
});

/** These adapt a rule to the rows of a table, which have sketches. */
export const fromFacts = (rule: (facts: CaseFacts) => unknown) => (sketch: Sketch) =>
  rule(createFacts(sketch));
export const fromCase = (rule: (result: CaseResult) => unknown) => (sketch: Sketch) =>
  rule(createCase(sketch));
export const fromCases =
  (rule: (cases: readonly CaseResult[]) => unknown) => (cases: readonly Sketch[]) =>
    rule(createRun(cases).cases);
export const fromRun =
  (rule: (run: RunResult) => unknown) => (cases: readonly Sketch[], rest: Partial<RunResult>) =>
    rule(createRun(cases, rest));
