/**
 * What runner, checks and reports may ask about one system. A system tells observers what it knows;
 * nobody else imports its code. What a system does not have is absent.
 */

import { type Driver, plainDriver } from "../sim/client/driver.ts";
import type { History } from "../sim/client/history.ts";
import type { ItemKey } from "../sim/client/item-key.ts";
import type { Done } from "../sim/client/operation.ts";
import type { Observer, RoleView, Step, World } from "../sim/kernel/observer.ts";
import type { Address, AnyMessage, AnyRole } from "../sim/kernel/role.ts";
import type { Environment } from "../sim/kernel/search/environment.ts";
import type { Stored, System } from "../sim/kernel/system.ts";
import type { LocalTime, SimTime } from "../sim/kernel/time.ts";
import type { Placement } from "../sim/kernel/topology.ts";
import type { Value } from "../sim/parts/condition.ts";
import type { Usage } from "./bills.ts";
import type { Guarantee, SettingValues } from "./guarantee.ts";
import type { Invariant, Measures } from "./property.ts";
import type {
  CaseRecording,
  Headings,
  IndexTimeline,
  MessageGroup,
  StalenessCurve,
} from "./result.ts";
import { defaultTiming, type Timing } from "./timing.ts";

/** A protocol with the checks that it has to pass: what a scenario's case names as its system. */
export interface SystemUnderTest extends System {
  readonly checks: SystemChecks;
  /** What its clients know of it; absent: `plainDriver`. */
  readonly driver?: Driver;
}

export interface SystemChecks {
  /**
   * What a timeline shows of a role at this moment; undefined: it has no row. Absent: there are no rows.
   * Members of replication groups have rows only while there are few.
   */
  status?(role: AnyRole, state: unknown): RoleStatus | undefined;
  /** What a message is for, so that pictures draw like ones alike. Requests and their answers need not be named. */
  messageGroup?(kind: string): MessageGroup | undefined;
  /** Marks that are worth a close-up when faults have begun, the most telling first. Absent: none is. */
  readonly highlights?: readonly Highlight[];
  /** Checked after every step of every run, beside those that hold for any system. */
  readonly invariants: readonly Invariant[];
  /** Checked at the end of every run. */
  readonly guarantees?: readonly Guarantee[];
  /** The system's timeouts at these settings. Missing fields come from `defaultTiming`. */
  timing?(settings: SettingValues): Partial<Timing>;
  /** New ones for each run: figures and curves that only this system has. */
  recorders?(loadEnds: SimTime): readonly Recorder[];
  /** New ones for each run that is drawn: what reports show of this system alone. */
  drawn?(loadEnds: SimTime): readonly DrawnRecorder[];
  /** A new one for each run whose bill is asked for. Absent: nobody is billed by use. */
  meter?(loadEnds: SimTime): Meter;
  /**
   * Starts to read, for one run, where the system has put each write in its one order of an item's
   * writes. Absent: there is no such order, and checks that need one say so.
   */
  readCommits?(): CommitReader;
  /** The versions in its responses need not be positions in one log, so they cannot refute linearizability. */
  readonly hasLocalVersions?: boolean;
  /** Bytes of an item that a `Change` has left, by its value alone. Absent: such changes are not asked for. */
  sizeOf?(item: Value): number;
  /**
   * Until when a role that leads serves, on its machine's clock, unless its lease is renewed;
   * undefined: it serves nobody. Absent: whoever leads serves.
   */
  servesUntil?(leader: RoleView<unknown, unknown>, world: World): LocalTime | undefined;
  /**
   * By item: what each machine that keeps it has, as texts that are equal where the copies are. Absent:
   * nobody can tell.
   */
  copies?(world: World): ReadonlyMap<string, readonly string[]>;
  /**
   * What a role shows of an item, in a word or two: a value, or that it has none. Undefined: it keeps no
   * copy of it. Absent: nobody can tell.
   */
  copyAt?(world: World, role: Address, item: ItemKey): string | undefined;
  /**
   * The request by which this message takes a write of the item on, to where it is kept besides: to an
   * index, to another Region. Undefined: it does not. Absent: nothing does.
   */
  carriedBy?(message: AnyMessage, item: ItemKey): number | undefined;
  /** How reports speak of what only this system has. Absent: they speak of requests alone. */
  readonly headline?: Headline;
  /** The role whose instances form replication groups, for coverage. Absent: none does. */
  readonly member?: GroupMember;
  /** The group that the model checker can search. Absent: it can search none. */
  readonly smallGroup?: SmallGroup;
}

export interface RoleStatus {
  /** In a word or two: "leader", "coordinator", "joining". */
  readonly text: string;
  readonly state: "serving" | "standby" | "electing" | "recovering";
  /** Tells it from others of the same state. */
  readonly pattern?: "striped" | "underlined" | "dashed";
  /** What a legend says of it. Absent: the text. */
  readonly meaning?: string;
  /** What it does meanwhile, to follow its name: "asks the others whether they hear the leader". */
  readonly does?: string;
  /** Absent: nobody is elected. */
  readonly epoch?: Epoch;
}

/** What numbers leaders: it rises with each election. */
export interface Epoch {
  /** "ballot", "term". */
  readonly name: string;
  readonly number: number;
  /** The number as people write it: "3.b". */
  readonly text: string;
}

export interface Highlight {
  readonly mark: string;
  /** What the role that left it does: "stands for leadership". */
  readonly words: string;
}

export interface Headline extends Headings {
  /** In a word, what the marks mean that charts are to show. */
  readonly marks?: Readonly<Record<string, string>>;
  /** Parts of the sentence on a run that went well: "1 election won". */
  sentence(measures: Measures): readonly string[];
}

/** The writes that this step committed, each told once; mostly none. */
export type CommitReader = (step: Step) => readonly CommittedWrite[];

export interface CommittedWrite {
  /** The request that asked for it. */
  readonly request: number;
  /** From 1, in the order in which the system carries out the writes of an item. */
  readonly position: number;
  /** Of a write transaction: which of its items, and the token that all its attempts share. */
  readonly part?: { readonly item: string; readonly token: string };
  /** The value that it leaves; undefined: no item, or nobody tells. */
  readonly value?: Value | undefined;
  /** What it has cost, whether or not its client is ever told. Absent: nobody counts. */
  charge?(): Consumed;
}

/** Capacity units, as an answer has them. */
export type Consumed = Pick<
  Done,
  "indexUnits" | "localIndexUnits" | "otherRegionUnits" | "replayed"
> & { readonly units?: number | undefined };

/** Watches one run and tells figures when it is over. */
export interface Recorder {
  readonly observer?: Observer;
  measures(run: RunSeen): Measures;
  /**
   * It looks at no state: it is asked when these are forgotten, as figures of a long history need the
   * memory.
   */
  readonly isOfHistory?: true;
  curves?(): readonly StalenessCurve[];
  /** How secondary indexes followed their tables. */
  indexes?(): IndexTimeline | undefined;
}

/** A run that is over, as a recorder may look at it. */
export interface RunSeen {
  readonly history: History;
  readonly marks: ReadonlyMap<string, number>;
  readonly world: World;
}

/** Watches one run for a part of its recording. */
export interface DrawnRecorder {
  readonly observer: Observer;
  /** Empty where there was nothing of the kind. */
  drawn(): Pick<CaseRecording, "tokens" | "consumers">;
}

/** Takes down what one run uses, beside what its history has. */
export interface Meter {
  readonly observer: Observer;
  usage(run: MeteredRun): Usage;
}

export interface MeteredRun extends Pick<RunSeen, "history" | "world"> {
  /** µs from the start; the load lasted so long. */
  readonly length: number;
  /** What tables held when the run began. */
  readonly stored: readonly Stored[];
}

export interface GroupMember {
  readonly role: AnyRole;
  /** Which group this instance belongs to; "" where there is only one. */
  group(state: unknown): string;
  /** What it is in its group: "leader", "follower". */
  status(state: unknown): string;
}

/** A few roles of one kind that work without the rest of the system: small enough for every order of events. */
export interface SmallGroup {
  /** Whether this role instance, of a small deployment, belongs to it. */
  hasMember(placement: Placement): boolean;
  /** How many members it has; absent: one a machine, of as many as are asked for. */
  readonly size?: number;
  /** Two clients with so many operations in all, and what must hold after each step of so many members. */
  environment(operations: number, members: number): Environment<object>;
}

/** A system that was written without checks of its own has those that hold for any. */
export const checksOf = (system: System): SystemChecks =>
  (system as Partial<SystemUnderTest>).checks ?? { invariants: [] };

export const driverOf = (system: System): Driver =>
  (system as Partial<SystemUnderTest>).driver ?? plainDriver;

export const settingValues = ({ settings }: System): SettingValues =>
  Object.fromEntries(settings.map(({ name, value }) => [name, value]));

export const systemTiming = (system: System): Timing => ({
  ...defaultTiming,
  ...checksOf(system).timing?.(settingValues(system)),
});

/** Ties a protocol to its checks and its clients' driver; it keeps them when its settings are changed. */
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
