/**
 * The interface through which the runner, checks and reports inspect a system. No other module
 * imports a system's code. A system omits the members that do not apply to it.
 */

import { type Driver, plainDriver } from "../../sim/client/driver.ts";
import type { FinalState, History, OutageScopes } from "../../sim/client/history.ts";
import type { Observer, RoleView, Step, StepSelection, World } from "../../sim/kernel/observer.ts";
import type { Address, AnyMessage, AnyRole } from "../../sim/kernel/role.ts";
import type { Environment } from "../../sim/kernel/search/environment.ts";
import type { Stored, System } from "../../sim/kernel/system.ts";
import type { LocalTime, SimTime } from "../../sim/kernel/time.ts";
import type { Placement } from "../../sim/kernel/topology.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { ItemKey } from "../../sim/parts/requests/item-key.ts";
import type { Done, RequestId } from "../../sim/parts/requests/operation.ts";
import type { Usage } from "../results/bills.ts";
import type { SystemFacts } from "../results/case-facts.ts";
import type { MessageGroup } from "../results/diagram-data.ts";
import type { IncidentEvidence, OutageReason } from "../results/incident.ts";
import type { LagDistribution } from "../results/lag-distribution.ts";
import type { Measures } from "../results/measure.ts";
import type { TableFeature } from "../results/metric-records/metric-scope.ts";
import type { IndexTimeline } from "../results/recorded-timelines.ts";
import type { CaseRecording, Headings, StalenessCurve } from "../results/run-result.ts";
import type { AnimationChecks } from "./animation-checks.ts";
import type { FailoverStatus } from "./failover-status.ts";
import type { FaultTargetChecks } from "./fault-target-checks.ts";
import type {
  Guarantee,
  InvariantExemption,
  PermanentFaults,
  RunConditions,
  SettingValues,
} from "./guarantee.ts";
import type { Invariant, Property } from "./property.ts";
import type { ReadChecks } from "./read-checks.ts";
import type { SetupChecks } from "./setup-checks.ts";
import { defaultTiming, type Timing } from "./timing.ts";
import type { VersionRecorder } from "./version-recorder.ts";

/** A protocol together with the checks that it must pass. Each case of a scenario specifies one. */
export interface SystemUnderTest extends System {
  readonly checks: SystemChecks;
  /** How clients talk to the system. Defaults to `plainDriver`. */
  readonly driver?: Driver;
}

export interface SystemChecks extends AnimationChecks, ReadChecks, SetupChecks {
  /** Set by `protocol` and `underTest`: the guarantees and invariants that the user declared. */
  readonly userChecks?: readonly Property[];
  /**
   * The role's current status on the timeline, or undefined if the role has no row. If omitted, the
   * timeline has no rows. `clock` is the role's local time, and is passed only to explain outages.
   */
  status?(role: AnyRole, state: unknown, clock?: LocalTime): RoleStatus | undefined;
  /** In a leaderless system, the reason for an outage that each error or mark of a coordinator gives. */
  readonly outageReasons?: Readonly<Record<string, OutageReason>>;
  /**
   * Classifies a message kind, so that diagrams draw related messages alike. Requests and responses
   * need no classification.
   */
  messageGroup?(kind: string): MessageGroup | undefined;
  /** Coverage marks that deserve a close-up view once faults have begun, most informative first. */
  readonly highlights?: readonly Highlight[];
  /** Checked after every step of every run, in addition to the invariants of all systems. */
  readonly invariants: readonly Invariant[];
  /** An invariant is guaranteed unless one of these names it and applies. */
  readonly invariantExemptions?: readonly InvariantExemption[];
  /**
   * By the name of an invariant or a metric: why this deployment does not guarantee the invariant, or a
   * maximum of the metric. It excuses no violation. For that, an invariant reports `allowedBecause`.
   */
  listUnguaranteed?(run: RunConditions): Readonly<Record<string, string | undefined>>;
  /** Checked at the end of every run. */
  readonly guarantees?: readonly Guarantee[];
  /** Checks that run only if a scenario file names them. */
  readonly optional?: readonly Property[];
  /**
   * Reads the replicas at the end of a run, so that durability is checked for every item. The result
   * must not refer to `world`, whose states are released. If omitted, only the items of the final
   * reads are checked.
   */
  readFinalState?(run: RunConditions): Omit<FinalState, "at">;
  /**
   * Measures the work that the system still has to do after the workload, in any unit. A run waits
   * for as long as this keeps falling.
   */
  measureBacklog?(world: World): number;
  /** The features of the system's tables, which some metrics need. Defaults to none. */
  listTableFeatures?(world: World): readonly TableFeature[];
  /** The settings whose real values are not published. A result names those that decide it. */
  readonly assumedSettings?: {
    /** The setting that decides the length of each phase of a failover. */
    readonly failover?: Partial<Record<OutageReason, string>>;
    readonly backPressure?: readonly string[];
  };
  /** The system's timeouts at these settings. Missing fields come from `defaultTiming`. */
  timing?(settings: SettingValues): Partial<Timing>;
  /**
   * Creates the recorders of system-specific metrics and curves for one run. `loadEnds` is the time
   * at which the workload ends.
   */
  recorders?(loadEnds: SimTime, permanent?: PermanentFaults): readonly Recorder[];
  /** Creates the recorders of system-specific report data for one visualized run. */
  drawn?(loadEnds: SimTime): readonly VisualRecorder[];
  /** Creates a recorder of the timestamps or vector clocks that resolve conflicting writes. */
  recordVersions?(loadEnds: SimTime): VersionRecorder;
  /** Creates the usage meter for one run whose cost is requested. Omitted without usage billing. */
  meter?(loadEnds: SimTime): Meter;
  /**
   * Creates a reader, for one run, of each write's position in the commit order of its item.
   * Omitted if the system has no such order; checks that need one then report that.
   */
  readCommits?(): CommitReader;
  /** True if versions need not be positions in a single log, so they cannot refute linearizability. */
  readonly hasLocalVersions?: boolean;
  /**
   * Computes the size in bytes of an item that a `Change` produced, from its value alone. Omitted
   * if the workload has no such changes.
   */
  sizeOf?(item: Value): number;
  /**
   * The local time at which a leader stops serving unless its lease is renewed, or undefined if it
   * is not serving. If omitted, every leader is assumed to be serving. The result may depend only on
   * roles on the leader's machine.
   */
  servesUntil?(leader: RoleView<unknown, unknown>, world: World): LocalTime | undefined;
  /**
   * Maps each item to one string per replica, which are equal when the copies are. Omitted if the
   * system cannot report them. With `onlyDivergent`, items with equal copies may be left out.
   */
  copies?(world: World, onlyDivergent?: boolean): ReadonlyMap<string, readonly string[]>;
  /**
   * A one- or two-word description of a role's copy of an item: its value, or that it has none.
   * Returns undefined if the role does not store the item. Omitted if the system cannot report it.
   */
  copyAt?(world: World, role: Address, item: ItemKey): string | undefined;
  /**
   * Returns a function that names the partition or shard of an item at the end of a run, as
   * `member.group` or `RoleStatus.group` does. A leaderless system names the item's set of replicas.
   * It must not keep `world`. Omitted if the system has only one replication group.
   */
  locateItems?(world: World): ((item: ItemKey) => string | undefined) | undefined;
  /** The parts of the system that a fault can name, other than its leader and followers. */
  readonly faultTargets?: FaultTargetChecks;
  /** What a replica stores, such as "table" or "GSI". Omitted if all replicas store the same. */
  stores?(placement: Placement): string | undefined;
  /**
   * If the message propagates a write of the item to an index or another Region, returns the ID of
   * the write request. Omitted if the system does not propagate writes.
   */
  carriedBy?(message: AnyMessage, item: ItemKey): number | undefined;
  /** How reports describe system-specific events. If omitted, reports describe only requests. */
  readonly headline?: Headline;
  /** The role whose instances form replication groups, for coverage. Omitted without groups. */
  readonly member?: GroupMember;
  /** The group of roles that the model checker can explore. Omitted if there is none. */
  readonly smallGroup?: SmallGroup;
}

export interface RoleStatus extends FailoverStatus {
  /** One or two words, such as "leader", "coordinator" or "joining". */
  readonly text: string;
  readonly state: "serving" | "standby" | "electing" | "recovering";
  /** Distinguishes this status from others with the same `state`. */
  readonly pattern?: "striped" | "underlined" | "dashed";
  /** Set for a member that only votes, such as an arbiter. */
  readonly holdsNoData?: true;
  /** Set on a leader: the follower that a fault's "standby" or "follower" refers to. */
  readonly preferredFollower?: string;
  /** The legend entry. Defaults to `text`. */
  readonly meaning?: string;
  /**
   * The role's current activity, printed after its name: "asks the others whether they can reach
   * the leader".
   */
  readonly does?: string;
  /** The replication group, if the system has several and does not define `member`. */
  readonly group?: string;
  /** Omitted if the system has no elections. */
  readonly epoch?: Epoch;
}

/** The number of a leadership period. It increases with each election. */
export interface Epoch {
  /** The protocol's name for an epoch, such as "ballot" or "term". */
  readonly name: string;
  readonly number: number;
  /** The number formatted for display, such as "3.b". */
  readonly text: string;
}

export interface Highlight {
  readonly mark: string;
  /** What the role that emitted the mark is doing: "starts an election". */
  readonly words: string;
}

export interface Headline extends Partial<Headings> {
  /** A short label for each coverage mark that charts should show. */
  readonly marks?: Readonly<Record<string, string>>;
}

/** Returns the writes that a step committed, if any. Each write is reported once. */
export type CommitReader = ((step: Step) => readonly CommittedWrite[]) & StepSelection;

export interface CommittedWrite {
  /** The ID of the write request. */
  readonly request: number;
  /** The 1-based position in the order in which the system applies the item's writes. */
  readonly position: number;
  /** For a write transaction: the item written, and the idempotency token of all attempts. */
  readonly part?: { readonly item: string; readonly token: string };
  /**
   * The resulting value. Undefined if the item does not exist or the system does not report values.
   */
  readonly value?: Value | undefined;
  /**
   * The capacity consumed, whether or not the client receives a response. Omitted if the system
   * does not meter capacity.
   */
  charge?(): ConsumedUnits;
}

/** Consumed capacity units, as reported in a response. */
export type ConsumedUnits = Pick<
  Done,
  "indexUnits" | "localIndexUnits" | "otherRegionUnits" | "replayed"
> & { readonly units?: number | undefined };

/** Observes one run and reports metrics when it ends. */
export interface Recorder {
  readonly observer?: Observer;
  measures(run: ObservedRun): Measures;
  /** A check reads what it records, so it also runs in a search, which computes no metrics. */
  readonly feedsChecks?: true;
  /** It reads only the history, so it is called after role states have released their memory. */
  readonly isOfHistory?: true;
  /** Called after `measures`, before role states are released. */
  facts?(run: ObservedRun): SystemFacts;
  /** Called after `facts`, if the run lost writes or was throttled. */
  listAffected?(history: History): IncidentEvidence;
  /** Names a zone's Region, if each Region accepts writes without the others. */
  findRegion?(zone: string): string | undefined;
  curves?(): readonly StalenessCurve[];
  /** How far secondary indexes lagged behind their tables. */
  indexes?(): IndexTimeline | undefined;
  lags?(): readonly LagDistribution[];
  /** The IDs of the acknowledged writes that the system later rolled back. They count as lost. */
  rolledBackRequests?(world: World): readonly RequestId[];
  /** The writes that a Region replaced before it had received them. Conditional ones count as lost. */
  listRegionConflicts?(): NonNullable<OutageScopes["regionConflicts"]>;
}

/** The parts of a finished run that a recorder may inspect. */
export interface ObservedRun {
  readonly history: History;
  readonly marks: ReadonlyMap<string, number>;
  readonly world: World;
}

/** Observes one run and contributes part of its recording. */
export interface VisualRecorder {
  readonly observer: Observer;
  /** Returns an empty object if there was nothing to record. */
  drawn(): Pick<CaseRecording, "tokens" | "demand" | "consumers">;
}

/** Records the billable usage of one run that its history does not contain. */
export interface Meter {
  readonly observer: Observer;
  usage(run: MeteredRun): Usage;
}

export interface MeteredRun extends Pick<ObservedRun, "history" | "world"> {
  /** The duration of the workload, in µs from the start of the run. */
  readonly length: number;
  /** The contents of the tables at the start of the run. */
  readonly stored: readonly Stored[];
}

export interface GroupMember {
  readonly role: AnyRole;
  /** The group that this instance belongs to, or "" if there is only one group. */
  group(state: unknown): string;
  /** The instance's status in its group, such as "leader" or "follower". */
  status(state: unknown): string;
}

/**
 * A few roles of one kind that work without the rest of the system. The group is small enough to
 * explore every order of events.
 */
export interface SmallGroup {
  /** Whether this role instance of a small deployment belongs to the group. */
  hasMember(placement: Placement): boolean;
  /** The number of members. Defaults to one per machine, for the requested number of machines. */
  readonly size?: number;
  /**
   * Creates two clients that issue `operations` operations in total, and the invariants to check
   * after each step.
   */
  environment(operations: number, members: number): Environment<object>;
}

/** A system that defines no checks of its own gets only the checks that apply to all systems. */
export const getSystemChecks = (system: System): SystemChecks =>
  (system as Partial<SystemUnderTest>).checks ?? { invariants: [] };

export const getSystemDriver = (system: System): Driver =>
  (system as Partial<SystemUnderTest>).driver ?? plainDriver;

const knownValues = new WeakMap<System, SettingValues>();
export const getSettingValues = (system: System): SettingValues =>
  knownValues.get(system) ??
  knownValues
    .set(system, Object.fromEntries(system.settings.map(({ name, value }) => [name, value])))
    .get(system)!;

export const getSystemTiming = (system: System): Timing => ({
  ...defaultTiming,
  ...getSystemChecks(system).timing?.(getSettingValues(system)),
});

/** Attaches checks and a client driver to a protocol. Both remain when its settings change. */
export const underTest = (
  system: System,
  checks: SystemChecks,
  driver = plainDriver,
): SystemUnderTest => ({
  ...system,
  checks,
  driver,
  with: (changes) => underTest(system.with(changes), checks, driver),
});
