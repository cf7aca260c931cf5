/**
 * The interface of a simulated system, which is a set of roles and their placement. There is no
 * base class.
 */

import type { Distribution } from "./random/distribution.ts";
import type { Address, AnyRole } from "./role.ts";
import type { Duration } from "./time.ts";
import type { ConnectionSpec, MachineSpec, Placement } from "./topology.ts";

export interface Zone {
  readonly name: string;
  /** The number of storage machines in this zone. */
  readonly machines: number;
  /** The number of clients in this zone. */
  readonly clients?: number;
}

/** An item that is preloaded before a run begins. */
export interface Stored {
  readonly key: string;
  /** Omitted if the table has no sort key. */
  readonly sort?: string | number;
  /** Omitted if the system has only one table. */
  readonly table?: string;
  /** A number, or the JSON text of a document. */
  readonly value: number | string;
  readonly bytes: number;
  /** Attributes in addition to `value`. Defaults to none. */
  readonly attributes?: Readonly<Record<string, string | number>>;
}

/** An operator adds a node to the ring, or removes one. A node that joins starts outside the ring. */
export interface MembershipChange {
  readonly kind: "join" | "remove";
  readonly machine: string;
  readonly at: Duration;
  /** Whether the data moves before the ring changes. Defaults to the system's behavior. */
  readonly streaming?: boolean;
}

/** The input to `System.deploy`. */
export interface Plan {
  readonly zones: readonly Zone[];
  /**
   * The total number of clients. Each client's request IDs have a distinct remainder modulo this
   * number.
   */
  readonly clients: number;
  /** The items to preload. Defaults to none. */
  readonly stored?: readonly Stored[];
  /** Proxies and consumers start as if they had long been running. Defaults to false. */
  readonly warmStart?: boolean | undefined;
  /** Varies the hashes of keys or the tokens of a ring. If omitted, they are the same in every run. */
  readonly keySalt?: string | undefined;
  /** Selects the initial leader, modulo the number of candidates, unless a setting names it. */
  readonly leaderOffset?: number | undefined;
  /** Clients filter the results of an index. Defaults to false. */
  readonly filtersIndexes?: boolean;
  /** The scenario selects datagrams, even if the deployment has `connections`. Defaults to false. */
  readonly usesDatagrams?: boolean;
  /** The faults are random, and find more bugs if servers start without delay. Defaults to false. */
  readonly hasQuickRestarts?: boolean | undefined;
  /** The delays that a server would have measured before the run. Defaults to none. */
  readonly delays?: {
    readonly withinZone: Distribution;
    readonly acrossZones: Distribution;
    /** Overrides for specific zone pairs, keyed by "source>destination". */
    readonly pairs?: Readonly<Record<string, Distribution>>;
  };
  /** In order of time. Defaults to none. */
  readonly membership?: readonly MembershipChange[] | undefined;
}

export interface Deployment {
  readonly machines: readonly MachineSpec[];
  readonly placements: readonly Placement[];
  /** The role types that can be created during the run. Defaults to none. */
  readonly hostable?: readonly AnyRole[];
  /** Selects TCP connections instead of datagrams. `{}` uses the default timeout. */
  readonly connections?: ConnectionSpec;
  /** The items of the plan that were actually preloaded. If omitted, the system starts empty. */
  readonly stored?: readonly Stored[];
  /** The machines of which a majority elects the leader, if there is one such group. */
  readonly voters?: readonly string[] | undefined;
  /** The level of writes that specify none, if the machines decide it. */
  readonly writeLevel?: string;
  /** All planned changes, each with the coverage mark that its node emits when it is complete. */
  readonly membership?: readonly (MembershipChange & { readonly mark: string })[] | undefined;
  /** By machine, the length of a `restart` fault that has none of its own. Defaults to 0. */
  readonly restartTimes?: Readonly<Record<string, Duration>>;
  /** Warnings about settings that do not suit these machines. Defaults to none. */
  readonly warnings?: readonly string[];
  /** The address to which clients send requests, by zone. */
  readonly entry: Readonly<Record<string, Address>>;
  /** For each zone that has no `entry`, the entry points over which its clients are spread. */
  readonly remoteEntries?: Readonly<Record<string, readonly Address[]>>;
  /** If omitted, clients never use another zone's entry point. */
  readonly entryFailover?: EntryFailover;
}

export interface EntryFailover {
  /** The entry points that can replace each one, in order of preference. */
  readonly alternatives: Readonly<Record<string, readonly Address[]>>;
  /**
   * A client leaves an entry point that has not responded `after` this time, and checks the health
   * of its usual one at this `interval`. If omitted, it looks for the leader instead: it leaves an
   * entry point that rejects a request with "no-leader", and an alternative that fails one.
   */
  readonly healthCheck?: { readonly after: Duration; readonly interval: Duration };
}

/**
 * A setting and its effective value in a run, for reports. `sim/parts/settings/setting.ts` builds
 * these from a settings table.
 */
export interface EffectiveSetting {
  readonly name: string;
  readonly value: string;
  readonly unit: string;
  readonly isDefault: boolean;
  readonly meaning: string;
  readonly source: string;
  /** The reason that the setting has no effect in this run. Omitted if it takes effect. */
  readonly unused?: string;
  /** The real system's own names for the setting, which `with` accepts too. Omitted if none. */
  readonly native?: readonly string[];
}

export interface System {
  readonly name: string;
  /** Assigns roles to machines. Called once, before the first event. */
  deploy(plan: Plan): Deployment;
  /** Every setting with its effective value, in table order, plus any enabled injected bugs. */
  readonly settings: readonly EffectiveSetting[];
  /** The settings that the caller gave, even if at their defaults. Absent if they are not recorded. */
  readonly givenSettings?: readonly string[];
  /** Warnings about configuration that the real system would reject. Defaults to none. */
  readonly warnings?: readonly string[];
  /** For each value of a setting that selects the defaults of others, those defaults. */
  readonly profiles?: Readonly<
    Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>
  >;
  /**
   * Returns a copy of the system with settings changed. The values are command-line strings. Throws
   * a RangeError with a user-facing message for an unknown name or invalid value.
   */
  with(changes: Readonly<Record<string, string>>): System;
}
