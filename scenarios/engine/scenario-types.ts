/** A scenario holds a question, a topology, a workload, faults and the expected results. */

import type { ScheduleOptions } from "../../properties/generators/fault-schedule.ts";
import type { MessageFaultForm } from "../../properties/generators/message-faults.ts";
import type { Lead } from "../../properties/results/lead.ts";
import type { SkippedCheck, UncheckedExpectation } from "../../properties/results/verdict.ts";
import type { ClientSettings } from "../../sim/client/settings.ts";
import type { RateStep } from "../../sim/client/workload/arrivals.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { DrawSource } from "../../sim/kernel/random/draw-source.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { omitUndefined } from "../../sim/parts/settings/omit-undefined.ts";
import type { DeployedTable } from "./described-table.ts";
import type { Expectation } from "./expectation.ts";
import type { ScenarioOrigin } from "./overrides/variants.ts";
import type { AnswerSource } from "./runner/evaluate/answer.ts";
import type { Topic } from "./topics.ts";
import type { Topology } from "./topology.ts";

/** The fields that a case may replace if its database is deployed differently from the others. */
export type CaseSetup = Partial<
  Pick<Scenario, "topology" | "settle" | "drain" | "readsBackWrites" | "guidedFaults">
>;

/** A feature of the user's table that a database does not have. */
export interface MissingFeature {
  readonly feature: string;
  /** A phrase that can stand alone, such as "no throughput limits". */
  readonly reason: string;
}

export interface Case extends CaseSetup {
  /** Distinguishes cases of the same system, such as "no recovery". Defaults to the system's name. */
  readonly name?: string;
  /** The name for readers. `{NAME}` stands for the value of a control or a setting. */
  readonly label?: string;
  readonly system: System;
  readonly expect: readonly Expectation[];
  /**
   * Replaces the scenario's faults. `workload`, `tenants` and `duration` likewise replace the
   * scenario's values.
   */
  readonly faults?: readonly FaultSpec[];
  readonly workload?: Workload;
  readonly tenants?: readonly Tenant[];
  readonly duration?: Duration;
  /** Overrides individual client settings of the scenario. */
  readonly client?: Partial<ClientSettings>;
  /** Set by `compare`: client settings as text, which apply as those of `--set` do. */
  readonly clientChanges?: Readonly<Record<string, string>>;
  /** The table that the system was deployed for. */
  readonly table?: DeployedTable;
  /** The features of the user's table without which this case runs. */
  readonly lacks?: readonly MissingFeature[];
  /** The case's heading in `quorate compare`, and the consistency levels of its requests there. */
  readonly column?: {
    readonly name: string;
    /** The settings that the scenario file gives this system. */
    readonly userSettings?: readonly string[];
    readonly level?: { readonly reads?: string; readonly writes?: string };
  };
  /** Maps the name of each invariant that is expected to fail in this case to the reason. */
  readonly breaksInvariants?: Readonly<Record<string, string>>;
  /** Set from a timeline: the heals whose faults had already ended. Each gets a warning. */
  readonly lateHeals?: readonly string[];
  /** The workload was replaced, so some checks may have no requests to examine. */
  readonly isUnderAnotherLoad?: true;
  /** The requests and faults are those of a shrunk failure, so most checks have nothing to examine. */
  readonly isShrunk?: true;
  /** The keys of a file that `system` was built from, in addition to its settings. */
  readonly deploymentKeys?: object;
  /** Set by `mergeIdenticalCases`: the name for readers, and the cases that this one stands for. */
  readonly merged?: { readonly label: string; readonly names: readonly string[] };
  /** The user's expectations that a change has removed from this case, or together with another. */
  readonly unchecked?: readonly UncheckedExpectation[];
  /** Set by `modifyCase`: the faults, workload or length are not those that the case was written for. */
  readonly modified?: {
    readonly change?: "none" | "setup" | "workload" | "faults" | "baseline" | "system";
    /** Set by `fuzz`, which must exercise the guarantees and invariants of the user's protocol. */
    readonly isFuzzed?: true;
    /** Set if the faults were changed. */
    readonly faults?: true;
    /** The original case expected a check to fail. */
    readonly expectedFailure?: true;
    /** The number of faults that were removed because the workload ends before them. */
    readonly missedFaults?: number;
    /** The names of the tenants and phases that would start after the shortened workload. */
    readonly missedTenants?: readonly string[];
    /** Set if the workload ends during a fault that has a later end. */
    readonly hasShortenedFault?: true;
    // The expectations that were removed because they apply only to the unmodified case.
    readonly dropped: readonly (SkippedCheck & { readonly isOwn?: true })[];
  };
}

/** One of several applications that use the system, each with its own clients and workload. */
export interface Tenant {
  /** Appears in the tenant's metric names and client names ("client-<tenant>-<zone>-<n>"). */
  readonly name: string;
  /** The tenant is the clients of this Region, whose name its metrics have instead. */
  readonly regionName?: string;
  readonly workload: Workload;
  /** Overrides individual client settings of the scenario. */
  readonly client?: Partial<ClientSettings>;
  /** Number of clients in each zone. */
  readonly zones: Readonly<Record<string, number>>;
  /**
   * When the tenant's workload starts and ends, measured from the start of the run. Defaults to the
   * whole workload phase.
   */
  readonly from?: Duration;
  readonly until?: Duration;
  /** Step changes of the open-loop arrival rate, measured from the start of the run. */
  readonly rates?: readonly RateStep[];
}

export interface Scenario {
  /** Must match the file name. */
  readonly name: string;
  /** The heading under which `quorate list` shows the scenario. */
  readonly topic?: Topic;
  readonly question: string;
  /**
   * The cases show one experiment, so `compare` runs the main one on every database instead of
   * comparing them. A scenario with a `topic` is a demonstration.
   */
  readonly isDemonstration?: true;
  /**
   * Marks a demonstration whose subject is its workload and faults, so that it suits every
   * database. `compare` and `--system` show this question. Without it, they show none, and
   * the scenario's own database keeps the scenario's setup.
   */
  readonly comparedQuestion?: string;
  /** The answer to the question, from the run's results. Used only if every expectation was met. */
  readonly answer?: AnswerSource;
  /** The picture that opens the report, and the cases that it and the headline are about. */
  readonly lead?: Lead<string>;
  readonly source: string;
  /**
   * IDs of the claims that the scenario demonstrates, such as "W2" or "F1". A claim is a statement
   * about the real system's behavior.
   */
  readonly claims: readonly string[];
  /**
   * Metric names by claim ID, or under "–" if there is no claim. A claim's summary line prints the
   * first case's values, and the report prints every case's.
   */
  readonly figures?: Readonly<Record<string, readonly string[]>>;
  readonly topology: Topology;
  /** The workload of the topology's clients. */
  readonly workload?: Workload;
  /** Additional clients with their own workloads, which can run beside the topology's clients. */
  readonly tenants?: readonly Tenant[];
  readonly client?: Partial<ClientSettings>;
  readonly faults: readonly FaultSpec[];
  /** Adds random faults drawn from the seed. `intensity` scales them, and 1 is the normal level. */
  readonly randomFaults?: {
    readonly intensity: number;
    /** Times faults by the roles' steps: "also" as well as by the clock, or "only". Default "never". */
    readonly triggered?: "never" | "also" | "only";
    /** The faults that are timed by the clock drop or delay messages between servers, among restarts. */
    readonly messageFaults?: MessageFaultForm;
    /** `intensity` is a rate, so a seed may draw no fault. By default, such a seed draws again. */
    readonly isRate?: boolean;
  } & Pick<ScheduleOptions, "kinds" | "dense" | "timing" | "tail" | "wildClocks" | "destructive">;
  /** Gives the servers random scheduling priorities (PCT), which change `priorities - 1` times. */
  readonly priorities?: number;
  /** The cases that get the same random faults. Defaults to `cases`; see `selectCase`. */
  readonly faultPeers?: readonly Case[];
  /** Set by a guided search: how many of `faults` it chose. They count as random faults. */
  readonly guidedFaults?: number;
  /** Whether servers skip their waits when they start. By default, they do under random faults. */
  readonly hasQuickRestarts?: boolean;
  /** Length of the workload. Afterward, faults end, machines restart and the system settles. */
  readonly duration: Duration;
  /** The minimum time to settle before the final reads. Default 10 s. */
  readonly settle?: Duration;
  /** The time allowed for the final reads. Default 5 s. */
  readonly finalReads?: Duration;
  /**
   * The longest time after the workload in which its requests may finish their retries and pages.
   * The run is extended only as far as they need. By default, they are stopped.
   */
  readonly drain?: Duration;
  /**
   * If there are too many items for the final reads, they read the last written ones instead of the
   * most popular ones. Defaults to true unless the system has `readFinalState`.
   */
  readonly readsBackWrites?: boolean;
  /** Set by `fuzz`: the run stops after this many events, unless the user gives another limit. */
  readonly eventBudget?: number;
  /** Set by `everyScenarioHolds`: replaces `eventBudget`, and also stops probes and reruns. */
  readonly drawBudget?: number | "estimated";
  /** Set by `fuzz`: final reads repeat until the recovery time. Implies `endsAfterFinalReads`. */
  readonly hasEarlyFinalReads?: true;
  /** Set by `fuzz`: the run does not use the rest of `finalReads` once the reads have finished. */
  readonly endsAfterFinalReads?: boolean;
  /** Set by `--system`: a longer timeline that covers the failover, unless an option sets the times. */
  readonly extension?: Pick<Scenario, "faults" | "duration"> & { readonly note: string };
  /** Set by `compare`: identical cases are not merged. */
  readonly keepsIdenticalCases?: true;
  /** Set in shrunk scenarios: creates the source of the run's random values. */
  readonly draws?: () => DrawSource;
  readonly seeds: { readonly first: number; readonly count: number };
  readonly cases: readonly Case[];
  /** Set if the scenario was read from YAML or JSON. */
  readonly file?: ScenarioOrigin;
  /** The systems of a scenario file that cannot run its workload. */
  readonly omitted?: readonly {
    readonly name: string;
    readonly reason: string;
    /** The file has expectations for the system, so its verdict cannot be `holds`. */
    readonly hasExpectations: boolean;
  }[];
  /**
   * The case that `quorate compare` runs on every database. Its `system` is the DynamoDB entry, and
   * its history checks apply to all databases. Defaults to the first case that is expected to pass.
   */
  readonly compared?: Case;
  /** The paths among the settings, such as `workload.rate`, that a scenario in code has taken as flags. */
  readonly appliedPaths?: readonly string[];
  /** Generates a different scenario for each seed. The other fields then describe only a sample. */
  readonly generate?: (seed: number, changes: Readonly<Record<string, string>>) => Scenario;
}

/** Returns the scenario with the case's own topology and ending in place of the shared ones. */
export function withCaseSetup(scenario: Scenario, scenarioCase: CaseSetup): Scenario {
  const { topology, settle, drain, readsBackWrites, guidedFaults } = scenarioCase;
  const { workload: _, ...withoutWorkload } = scenario;
  const { transport, warmStart, timerPhases } = scenario.topology;
  const inherited = omitUndefined({ transport });
  const { placement, probePlacement } = scenario.topology;
  const hasOnlyTenants = topology?.zones.every(({ clients = 0 }) => clients === 0);
  return {
    ...(hasOnlyTenants ? withoutWorkload : scenario),
    ...(topology && {
      topology: {
        ...inherited,
        ...topology,
        ...omitUndefined({ placement, probePlacement, timerPhases, warmStart }),
      },
    }),
    ...omitUndefined({ settle, drain, readsBackWrites, guidedFaults }),
  };
}
