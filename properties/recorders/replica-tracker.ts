/**
 * Follows the replicas' logs, leases and values of every requested item, so that the item of an
 * animation can be chosen after the run. A holder is a role that can store items. Times are in µs.
 * Reading every item after every step would cost more than a second run, so an item is read when it
 * is requested. From a write until its replicas agree, it is "followed": read after each step. A
 * change at any other time is noticed late, and the item cannot be animated across that gap.
 */

import type { Completed, Invoked } from "../../sim/client/facts.ts";
import { type ItemKey, itemName, toItemKey } from "../../sim/client/item-key.ts";
import type { Observer, World } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { Placement } from "../../sim/kernel/topology.ts";
import type { LeaseChange, ReplicaValueChange } from "../result.ts";
import type { LogChange } from "../results/animation.ts";
import { getSystemChecks, type SystemChecks } from "../system-checks.ts";
import { createLeaseRecorder, createLogRecorder, readLeaseEnd } from "./animation-recorder.ts";
import type { Span } from "./event-log.ts";

export interface ReplicaTracker {
  readonly observer: Required<Pick<Observer, "onStep" | "onNote" | "onMachine">>;
  /** How often a role's state was read, as a measure of the tracker's cost. */
  countReads(): number;
  /** Reads every item for the last time. The observer must not be called afterward. */
  stop(): void;
  /** Returns undefined unless the item's values are known throughout each of `shown`. */
  listCopies(item: ItemKey, span: Span, shown: readonly Span[]): ReplicaValueChange[] | undefined;
  listLeases(span: Span): LeaseChange[];
  readonly logs: readonly LogChange[];
  /** Adds a replica that was created during the run. */
  addReplica(placement: Placement): void;
}

interface Sample<Value> {
  readonly at: number;
  readonly role: string;
  readonly value: Value | undefined;
  /** Set by a periodic scan of all roles. Such a sample is only the initial value of a span. */
  readonly isScan?: boolean;
}

interface TrackedItem {
  readonly key: ItemKey;
  /** The span over which the item's values have been observed. */
  readonly knownFrom: number;
  knownUntil: number;
  readonly values: Map<string, string>;
  readonly changes: Sample<string>[];
  /** The spans in which a value changed at an unknown time. */
  readonly gaps: Span[];
  pendingWrites: number;
  followedUntil: number;
}

/** A replica that does not yet hold an item may receive it this long after the acknowledgment. */
const replicationTime = 5_000;

/** Another role may renew the lease of an idle leader, so all leases are read this often. */
const leaseInterval = 100_000;

/** So few items are cheap to read at every commit, which also catches writes from other Regions. */
const maxAlwaysFollowed = 20;

export const singleWrites = new Set(["put", "update", "delete", "change-document"]);

/** Starts to track a run at `world.now`. */
export function trackReplicas(
  world: World,
  system: System,
  placements: readonly Placement[],
): ReplicaTracker {
  const checks = getSystemChecks(system);
  const placementsByAddress = new Map(placements.map((each) => [each.address, each]));
  const items = new ItemTracker(world, checks, placements);
  const { holders } = items;
  const leases = trackLeases(world, checks);
  let [leaseReads, nextLeaseScan] = [0, 0];
  const { logs, read: readLog } = createLogRecorder(checks);
  for (const [holder, state] of holders) readLog(world.now, holder, state);
  return {
    logs,
    addReplica(placement) {
      placementsByAddress.set(placement.address, placement);
      holders.set(placement, undefined);
    },
    countReads: () => items.reads + leaseReads,
    observer: {
      onStep(step) {
        if (world.now >= nextLeaseScan && checks.servesUntil !== undefined) {
          nextLeaseScan = world.now + leaseInterval;
          leaseReads += holders.size;
          for (const each of holders.keys()) leases.read(each, true);
        }
        const placement = placementsByAddress.get(step.actor.address);
        const roleStep = placement && holders.has(placement) ? step.by(placement.role) : undefined;
        if (placement === undefined || roleStep === undefined) return;
        holders.set(placement, roleStep.actor.state);
        leases.read(placement, false);
        readLog(world.now, placement, roleStep.actor.state);
        if (roleStep.event === undefined) items.onStart(placement);
        items.readFollowed(placement, checks.appliedPosition?.(roleStep.actor));
      },
      onNote(_from, fact, now) {
        if (fact.kind === "invoked") items.onInvoked(fact as Invoked);
        else if (fact.kind === "item-expired") items.onUntrackedWrite();
        else if (fact.kind === "completed") items.onCompleted(fact as Completed, now);
      },
      onMachine(machine, change, now) {
        if (change === "restart") items.crashTimes.delete(machine);
        if (change !== "crash") return;
        items.crashTimes.set(machine, now);
        for (const { address, machine: host } of holders.keys()) {
          if (host !== machine) continue;
          leases.samples.push({ at: now, role: address, value: undefined });
          for (const item of items.byName.values()) setValue(item, address, undefined, now);
        }
      },
    },
    stop() {
      for (const item of items.byName.values()) items.readAll(item);
      holders.clear();
    },
    listCopies: (key, span, shown) => listValues(items.byName.get(itemName(key)), span, shown),
    listLeases(span) {
      const recorder = createLeaseRecorder();
      for (const { at, role, value } of selectSamples(leases.samples, span))
        recorder.add(at, role, value);
      return recorder.leases;
    },
  };
}

function trackLeases(world: World, checks: SystemChecks) {
  const samples: Sample<number>[] = [];
  const lastLeaseEnds = new Map<string, number | undefined>();
  const read = (placement: Placement, isScan: boolean): void => {
    const value = readLeaseEnd(checks, world, placement);
    const role = placement.address;
    if (!isScan && value === lastLeaseEnds.get(role)) return;
    samples.push({ at: world.now, role, value, isScan });
    // NaN equals no value, so the role's first step after a scan is always sampled.
    lastLeaseEnds.set(role, isScan ? Number.NaN : value);
  };
  return { samples, read };
}

class ItemTracker {
  reads = 0;
  readonly byName = new Map<string, TrackedItem>();
  /** For each placement that can hold items, its state when it last ran. */
  readonly holders: Map<Placement, unknown>;
  readonly crashTimes = new Map<string, number>();
  private readonly world: World;
  private readonly checks: SystemChecks;
  private readonly followed = new Set<TrackedItem>();
  private readonly itemByWrite = new Map<number, TrackedItem>();
  private readonly appliedPositions = new Map<Placement, number | undefined>();
  /** Since this time, only a single-item write can have changed an item that is not yet tracked. */
  private stableSince: number;
  private hasNarrowedHolders = false;

  constructor(world: World, checks: SystemChecks, placements: readonly Placement[]) {
    this.world = world;
    this.checks = checks;
    this.holders = new Map(placements.map((each) => [each, world.at(each.address)?.state]));
    this.stableSince = world.now;
  }

  onInvoked({ request }: Invoked): void {
    const isWrite = singleWrites.has(request.kind);
    if (request.kind === "transact-write" || request.kind === "transaction")
      this.onUntrackedWrite();
    if (!isWrite && request.kind !== "get") return;
    const tracked = this.byName.get(itemName(request));
    if (tracked !== undefined) this.readAll(tracked);
    const item = tracked ?? this.addItem(toItemKey(request));
    if (!isWrite) return;
    item.pendingWrites++;
    this.itemByWrite.set(request.request, item);
    this.followed.add(item);
  }

  onCompleted({ request }: Completed, now: number): void {
    const item = this.itemByWrite.get(request);
    if (item === undefined) return;
    this.itemByWrite.delete(request);
    item.pendingWrites--;
    item.followedUntil = now + replicationTime;
  }

  onUntrackedWrite(): void {
    this.stableSince = Number.POSITIVE_INFINITY;
  }

  /** A replica that starts may catch up on any item. */
  onStart(holder: Placement): void {
    const { now } = this.world;
    this.stableSince = Math.max(this.stableSince, now);
    for (const item of this.byName.values()) {
      this.read(item, holder, now);
      this.readAll(item);
      this.followed.add(item);
    }
  }

  readFollowed(holder: Placement, position: number | undefined): void {
    if (position !== undefined && position === this.appliedPositions.get(holder)) return;
    this.appliedPositions.set(holder, position);
    const { now } = this.world;
    for (const item of this.followed) {
      this.read(item, holder, now);
      item.knownUntil = now;
      if (position !== undefined && this.byName.size <= maxAlwaysFollowed) continue;
      if (item.pendingWrites === 0 && now > item.followedUntil && doReplicasAgree(item))
        this.followed.delete(item);
    }
  }

  readAll(item: TrackedItem): void {
    const { now } = this.world;
    for (const holder of this.followed.has(item) ? [] : this.holders.keys()) {
      if (this.read(item, holder, now)) item.gaps.push({ from: item.knownUntil, until: now });
    }
    item.knownUntil = now;
  }

  private read(item: TrackedItem, { address }: Placement, at: number, world = this.world): boolean {
    this.reads++;
    return setValue(item, address, this.checks.copyAt?.(world, address, item.key), at);
  }

  private addItem(key: ItemKey): TrackedItem {
    const { world } = this;
    const knownFrom = Math.min(this.stableSince, world.now);
    const item: TrackedItem = {
      key,
      knownFrom,
      knownUntil: world.now,
      values: new Map(),
      changes: [],
      gaps: [],
      pendingWrites: 0,
      followedUntil: 0,
    };
    this.byName.set(itemName(key), item);
    for (const [holder, state] of this.holders) {
      const crashedAt = this.crashTimes.get(holder.machine);
      if (crashedAt === undefined) this.read(item, holder, knownFrom);
      else if (crashedAt > knownFrom && state !== undefined) {
        this.read(item, holder, knownFrom, withStoppedRole(world, holder.role, state));
        setValue(item, holder.address, undefined, crashedAt);
      }
    }
    if (!this.hasNarrowedHolders && item.values.size > 0) this.narrowHolders(item);
    return item;
  }

  /** The first item that is found shows which types of role hold items. */
  private narrowHolders({ values }: TrackedItem): void {
    this.hasNarrowedHolders = true;
    const all = [...this.holders.keys()];
    const types = new Set(all.filter(({ address }) => values.has(address)).map(({ role }) => role));
    for (const each of all) if (!types.has(each.role)) this.holders.delete(each);
  }
}

/** Returns true if the role has a new value. */
function setValue(item: TrackedItem, role: string, value: string | undefined, at: number): boolean {
  if (item.values.get(role) === value) return false;
  if (value === undefined) item.values.delete(role);
  else item.values.set(role, value);
  item.changes.push({ at, role, value });
  return value !== undefined;
}

function listValues(item: TrackedItem | undefined, span: Span, shown: readonly Span[]) {
  if (item === undefined || item.knownFrom > Math.max(0, span.from)) return undefined;
  const isShown = (gap: Span) =>
    shown.some(({ from, until }) => gap.from < until && gap.until > from);
  if (item.gaps.some(isShown)) return undefined;
  const last = new Map<string, string>();
  return selectSamples(item.changes, span).flatMap(({ at, role, value: text }) => {
    if (text === undefined || text === last.get(role)) return [];
    last.set(role, text);
    return [{ at, role, text }];
  });
}

const doReplicasAgree = ({ values }: TrackedItem): boolean => {
  let first: string | undefined;
  for (const value of values.values()) {
    first ??= value;
    if (value !== first) return false;
  }
  return true;
};

/** Lets `copyAt` read the state that a role had when its machine crashed. */
const withStoppedRole = (world: World, role: AnyRole, state: unknown): World =>
  Object.create(world, {
    at: { value: (_: string, type = role) => (type === role ? { state } : undefined) },
  });

/** Returns each role's value at the start of the span, and then the samples within the span. */
function selectSamples<Value>(
  samples: readonly Sample<Value>[],
  { from, until }: Span,
): readonly Sample<Value>[] {
  const initial = new Map<string, Sample<Value>>();
  for (const sample of samples) if (sample.at < from) initial.set(sample.role, sample);
  const later = samples.filter(({ at, isScan }) => at >= from && at <= until && !isScan);
  return [
    ...[...initial.values()].map((sample) => ({ ...sample, at: from })),
    ...later.sort((one, other) => one.at - other.at),
  ];
}
