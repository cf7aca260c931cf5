/** A scenario is one value: a question, a world, a load, faults, and what should come out. */

import type { ScheduleOptions } from "../../properties/generators/fault-schedule.ts";
import type { SkippedCheck } from "../../properties/guarantee.ts";
import type { Property } from "../../properties/property.ts";
import type { ClientSettings } from "../../sim/client/settings.ts";
import type { RateStep } from "../../sim/client/workload/arrivals.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { Distribution } from "../../sim/kernel/random/distribution.ts";
import type { DrawSource } from "../../sim/kernel/random/draw-source.ts";
import type { System, Zone } from "../../sim/kernel/system.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import type { Topic } from "../catalog/topics.ts";
import type { DescribedTable } from "./described-table.ts";
import type { Answer, Figures } from "./runner/answer.ts";

export interface Topology {
  readonly zones: readonly Zone[];
  /** One way, one message. */
  readonly withinZone: Distribution;
  readonly acrossZones: Distribution;
  readonly pairs?: Readonly<Record<string, Distribution>>;
  /** Bytes per second of one link. */
  readonly bandwidth?: number;
}

/** What a property should do in one case. */
export interface Expectation {
  readonly property: Property;
  readonly expected: "holds" | "broken";
  readonly because: string | undefined;
}

export interface Case {
  /** Distinguishes cases of one system: "asking off". Empty: the system's name says it all. */
  readonly name?: string;
  readonly system: System;
  readonly expect: readonly Expectation[];
  /** In place of the scenario's own. */
  readonly faults?: readonly FaultSpec[];
  readonly workload?: Workload;
  readonly tenants?: readonly Tenant[];
  readonly duration?: Duration;
  /** Above the scenario's own. */
  readonly client?: Partial<ClientSettings>;
  /** Invariants expected to break in this case, by name. */
  readonly breaksInvariants?: Readonly<Record<string, string>>;
  /** Its load is not the scenario's own, so it may ask for nothing that some of the checks look at. */
  readonly isUnderAnotherLoad?: true;
  /** Set by `modifyCase`: the faults, workload or length are not those that the case was written for. */
  readonly modified?: {
    /** The faults are among the changes. */
    readonly faults?: true;
    /** The original case expected a check to fail. */
    readonly expectedFailure?: true;
    readonly dropped: readonly SkippedCheck[];
  };
}

/** One of several users of the system, with clients and a load of its own. */
export interface Tenant {
  /** In its clients' names, and in the names of its figures: "client-<tenant>-<zone>-<n>". */
  readonly name: string;
  readonly workload: Workload;
  /** Above the scenario's own. */
  readonly client?: Partial<ClientSettings>;
  /** How many clients it has in each zone. */
  readonly zones: Readonly<Record<string, number>>;
  /** Its load begins and ends here, counted from the start of the run. Default: all of the load. */
  readonly from?: Duration;
  readonly until?: Duration;
  /** Steps of the rate of open arrivals, from the start of the run. */
  readonly rates?: readonly RateStep[];
}

export interface Scenario {
  /** The file's name. */
  readonly name: string;
  /** Under which heading `quorate list` shows it. */
  readonly topic?: Topic;
  readonly question: string;
  /** Answers the question from what a run measured, if all came out as expected; and says why it is so. */
  readonly answer?: (figures: Figures) => Answer;
  readonly source: string;
  /** Ids of the claims it shows: "W2", "F1". */
  readonly claims: readonly string[];
  /**
   * By claim, or under "–" for none: names of measures. A claim's line prints those of the first case,
   * the page those of each.
   */
  readonly figures?: Readonly<Record<string, readonly string[]>>;
  readonly topology: Topology;
  /** What the clients of the topology ask for. */
  readonly workload?: Workload;
  /** Whoever else asks. Clients of the topology and tenants may be there together. */
  readonly tenants?: readonly Tenant[];
  readonly client?: Partial<ClientSettings>;
  readonly faults: readonly FaultSpec[];
  /** Faults drawn from the seed on top of these: how much worse than usual (1). */
  readonly swarm?: { readonly intensity: number } & Pick<
    ScheduleOptions,
    "kinds" | "dense" | "timing" | "tail" | "wildClocks" | "destructive"
  >;
  /** Servers in an order of urgency drawn from the seed, which changes this many times less one. */
  readonly priorities?: number;
  /** Set by a guided search: how many of `faults` it chose. They count as random faults. */
  readonly guidedFaults?: number;
  /** The load lasts this long; then faults end, machines restart, and the world comes to rest. */
  readonly duration: Duration;
  /** Rest before the final reads. Default 10 s. */
  readonly settle?: Duration;
  /** The time allowed for the final reads. Default 5 s. */
  readonly finalReads?: Duration;
  /** Set in shrunk scenarios: creates the source of the run's random values. */
  readonly draws?: () => DrawSource;
  readonly seeds: { readonly first: number; readonly count: number };
  readonly cases: readonly Case[];
  /**
   * What `quorate compare` asks of every database, with the system that is DynamoDB's part in it. What it expects
   * of histories is judged of each. Absent: the first case that is meant to hold.
   */
  readonly compared?: Case;
  /** The same question of a table that somebody describes. Absent: its tables are part of the question. */
  readonly about?: (table: Partial<DescribedTable>) => Scenario;
  /** Generates a different scenario for each seed. The other fields then describe only a sample. */
  readonly generate?: (seed: number, changes: Readonly<Record<string, string>>) => Scenario;
}

/** The scenario that this seed runs. */
export const resolveScenario = (
  scenario: Scenario,
  { seed, changes }: { readonly seed: number; readonly changes: Readonly<Record<string, string>> },
): Scenario => scenario.generate?.(seed, changes) ?? scenario;

/** Applies a transformation to a scenario and to every scenario that it generates. */
export function mapScenario(scenario: Scenario, transform: (each: Scenario) => Scenario): Scenario {
  const { generate, ...sample } = scenario;
  if (generate === undefined) return transform(scenario);
  return { ...transform(sample), generate: (seed, changes) => transform(generate(seed, changes)) };
}

export const defaultSettle = seconds(10);

const defaults = {
  question: "",
  source: "",
  claims: [],
  faults: [],
  seeds: { first: 1, count: 100 },
};

/** A scenario in which the fields that have a default may be left out. */
export type ScenarioInput = Omit<Scenario, keyof typeof defaults> & Partial<Scenario>;

/** Defines a scenario. By default it has no faults and uses seeds 1 to 100. */
export const scenario = (value: ScenarioInput): Scenario => ({ ...defaults, ...value });

/** Must hold on every seed. */
export const holds = (property: Property): Expectation => ({
  property,
  expected: "holds",
  because: undefined,
});

/** Must break on at least one seed; `because` says why it does. */
export const breaks = (property: Property, because: string): Expectation => ({
  property,
  expected: "broken",
  because,
});

/** Some role must leave this mark at least `times`, on every seed. */
export const reached = (mark: string, times = 1): Expectation =>
  holds({
    kind: "sometimes",
    name: `reached ${mark}`,
    statement: `The run comes to "${mark}" at least ${times === 1 ? "once" : `${times} times`}.`,
    source: "guard against a run in which nothing happened",
    mark,
    times,
  });
