import type { Distribution } from "./random/distribution.ts";
import type { Address, AnyMessage, AnyRole, Role } from "./role.ts";
import type { Duration } from "./time.ts";

/** A machine. Its roles share one disk, one processor and one clock. */
export interface MachineSpec {
  readonly name: string;
  readonly zone: string;
  /**
   * The number of processor cores. Messages that have a service time queue for a core. Defaults to
   * 1.
   */
  readonly cores?: number;
  /**
   * Marks a machine that stores replicas, so random faults may wipe it. If no machine is marked,
   * those named "storage-..." count. Any machine with a `flush` time gets the other disk faults.
   */
  readonly keepsData?: true;
  /**
   * At time 0, the machine's messages, disk writes and timers of 1 µs take no time. The first
   * election therefore ends before any request arrives and before any fault begins.
   */
  readonly bootsInstantly?: true;
  /** The seed gives each role an uptime, which sets the phase of its periodic timers. */
  readonly hasRandomUptime?: true;
  /** The latency of one append and flush. */
  readonly flush?: Distribution;
  /** The latency of one page read. */
  readonly read?: Distribution;
  /**
   * The disk's write bandwidth in bytes per second. If 0 or omitted, size does not affect latency.
   */
  readonly diskBandwidth?: number;
  /** The CPU or disk work that other latencies already include. Only a longer backlog adds delay. */
  readonly includedBacklog?: Duration;
}

/** One-way delays between machines, by zone. */
export interface NetworkSpec {
  readonly withinZone: Distribution;
  readonly acrossZones: Distribution;
  /** Overrides for specific zone pairs, keyed by "source>destination". */
  readonly pairs?: Readonly<Record<string, Distribution>>;
  /**
   * The bandwidth of one link in bytes per second. If 0 or omitted, size does not affect latency.
   */
  readonly bandwidth?: number;
  /** If omitted, every message is a datagram, which faults can lose, duplicate and reorder. */
  readonly connections?: ConnectionSpec | undefined;
}

/** Makes roles communicate over TCP connections. */
export interface ConnectionSpec {
  /**
   * How long a connection retransmits without progress before it fails, like `TCP_USER_TIMEOUT`.
   * Defaults to Linux's 924.6 s. A role can override it with `connectionTimeout`.
   */
  readonly timeout?: Duration;
}

/** Assigns a role to a machine and an address. */
export interface Placement<Setup = unknown> {
  readonly address: Address;
  readonly machine: string;
  readonly role: AnyRole;
  readonly setup: Setup;
  /** The records on the role's disk before its first start. */
  readonly disk?: readonly unknown[];
  /**
   * Starts the role when its first message is delivered, instead of with its machine. A lazy role
   * costs almost nothing until a message is sent to it, and behaves like any other role once
   * started.
   */
  readonly lazy?: true;
}

/**
 * Creates a placement whose setup and disk types are checked against its role.
 *
 * The setup is frozen and given a special prototype so that check mode does not wrap it in an immer
 * draft. It therefore keeps its identity, and values derived from it can be cached.
 */
export const place = <S, M extends AnyMessage, R, Setup extends object>(placement: {
  readonly address: Address;
  readonly machine: string;
  readonly role: Role<S, M, R, Setup>;
  readonly setup: Setup;
  readonly disk?: readonly R[];
  readonly lazy?: true;
}): Placement => ({ ...placement, setup: asSetup(placement.setup) });

/**
 * Freezes and tags a hosted role's setup, as `place` does. An object that is already a setup is
 * returned unchanged.
 */
export const asSetup = <Setup extends object>(setup: Setup): Setup =>
  isSetup(setup) ? setup : freezeSetup(setup);

const freezeSetup = <Setup extends object>(setup: Setup): Setup =>
  // Use a single object literal, because properties added to an empty object by Object.assign are
  // slow to read.
  Object.freeze({ __proto__: setupPrototype, ...setup });

/**
 * The prototype that tags a setup. A setup is not part of a role's state and is the same in every
 * run of a placement.
 */
const setupPrototype = Object.freeze(Object.create(null) as object);

export const isSetup = (value: object): boolean => Object.getPrototypeOf(value) === setupPrototype;

export const withInstantBoot = (
  machines: readonly MachineSpec[],
  isEnabled = false,
): readonly MachineSpec[] =>
  isEnabled ? machines.map((machine) => ({ bootsInstantly: true, ...machine })) : machines;
