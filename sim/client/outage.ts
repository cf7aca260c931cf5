/**
 * Measures outages as `docs/metrics.md` defines them, from the history alone. A scope is the table,
 * a client zone, a table partition, or a pair of a zone and a partition. Times are in µs.
 */

import type { Duration, SimTime } from "../kernel/time.ts";
import { groupBy } from "../parts/collections/group-by.ts";
import { listCommonStops } from "./client-stops.ts";
import type { History, Operation, OutageScopes } from "./history.ts";
import { type Attempt, listAttempts, minOutage } from "./outage-attempts.ts";

/** Troubled attempts that are further apart may have different causes. */
export const maxSilence = 5_000_000;

export interface Outage {
  readonly from: SimTime;
  readonly until: SimTime;
  /** The lower bound. */
  readonly length: Duration;
  /** No write was served between the outage and the end of the measured period. */
  readonly isUnfinished?: true;
  /** Set if the clients could still write to the table's other partitions. */
  readonly partition?: string;
}

/** The time between two successes of one scope, with the attempts that were sent in it. */
export interface Gap {
  readonly from: number;
  readonly until: number;
  readonly attempts: Attempt[];
  /**
   * In the gap of a pair: for an attempt that was sent during another zone's outage of the same
   * partition, that zone's previous outage.
   */
  previousOutages?: Map<Attempt, Gap[]>;
}

/** Waiting attempts without a success in their scope. Its length is a lower bound of an outage. */
export interface Stall {
  readonly from: number;
  until: number;
  readonly troubled: Attempt[];
  readonly gap: Gap;
}

/** The troubled attempts in one gap of their narrowest scope. */
export interface Trouble extends Gap {
  readonly gap: Gap;
  /** The period that the outage cannot exceed. It ends at infinity if no recovery was observed. */
  readonly extent: { from: number; until: number };
}

export interface Outages {
  /** The longest stall, followed by the other troubled ones by length. Those of different scopes overlap. */
  readonly stalls: readonly Stall[];
  readonly troubles: readonly Trouble[];
  /** The time between the successes around each period in which no client ran. */
  readonly unobserved: readonly Trouble["extent"][];
  /** The bounds of the longest outage. */
  readonly lower: number;
  readonly upper: number;
}

export const getLength = ({ from, until }: { from: number; until: number }): number => until - from;

/** The gaps of every scope in [start, end]. */
export class Gaps {
  readonly attempts: readonly Attempt[];
  /** Each attempt is in one gap of its pair or, if it has no partition, of its zone. */
  private readonly narrowest: Gap[];
  private readonly all: readonly Gap[];
  private readonly unobserved: Outages["unobserved"];
  private readonly scopes: OutageScopes | undefined;
  private readonly end: number;

  constructor(history: History, start: number, end: number, access: "read" | "write" = "write") {
    this.scopes = history.scopes;
    this.end = end;
    this.attempts = listAttempts(history, start, end, access);
    const split = (scope: readonly Attempt[]) => splitAtSuccesses(scope, start);
    const zones = divide(this.attempts, "zone");
    const partitions = divide(this.attempts, "partition");
    const zoneGaps = zones.flatMap(split);
    const pairGaps = zones.flatMap((zone) => divide(zone, "partition")).flatMap(split);
    notePreviousOutages(pairGaps);
    this.narrowest = [...pairGaps];
    for (const { from, until, attempts: all } of zoneGaps) {
      const attempts: Attempt[] = [];
      for (const each of all) {
        each.provenUntil = Math.min(each.until, until);
        if (each.partition === undefined) attempts.push(each);
      }
      if (attempts.length > 0) this.narrowest.push({ from, until, attempts });
    }
    const tableGaps = split(this.attempts);
    for (const { attempts, until } of tableGaps)
      for (const each of attempts) each.isOvertaken = until < each.until;
    this.all = tableGaps.concat(zoneGaps, partitions.flatMap(split), pairGaps);
    this.unobserved = listUnobserved(history, this.attempts, zones, start, end);
  }

  /** @param includes selects a gap by its troubled attempts or, if it has none, by all of them */
  findOutages(includes?: (attempts: readonly Attempt[]) => boolean): Outages {
    const { unobserved } = this;
    const excluded = new Set<Attempt>();
    const troubles: Trouble[] = [];
    for (const gap of this.narrowest) {
      const attempts = gap.attempts.filter(({ isTroubled }) => isTroubled);
      if (includes?.(attempts.length > 0 ? attempts : gap.attempts) === false)
        for (const each of gap.attempts) excluded.add(each);
      else if (attempts.length > 0) {
        const until = attempts.reduce((last, each) => Math.max(last, each.provenUntil), 0);
        const { from, operation } = attempts[0]!;
        const restart = this.scopes?.findClientRestart?.(operation.process, from) ?? 0;
        const stop = unobserved.find((each) => each.from <= restart && restart <= each.until);
        const extent = { from: Math.max(gap.from, stop?.from ?? restart), until: gap.until };
        troubles.push({ from, until, attempts, gap, extent });
      }
    }
    shareSuccesses(troubles);
    const { stalls, longest } = findStalls(this.all, excluded);
    const lower = stalls[0] ? getLength(stalls[0]) : 0;
    const hasEnded = longest?.until !== this.end && this.attempts.some((it) => it.isSuccess);
    const extents = troubles.map(({ extent }) => extent).concat(unobserved, longest ?? []);
    const upper = hasEnded
      ? extents.reduce((max, each) => Math.max(max, getLength(each)), 0)
      : Number.POSITIVE_INFINITY;
    return { stalls, troubles, unobserved, lower, upper };
  }
}

/** Clients in a zone that sends no such requests would not notice an outage, so they do not count. */
function listUnobserved(
  { scopes = {} }: History,
  attempts: readonly Attempt[],
  zones: readonly (readonly Attempt[])[],
  start: number,
  end: number,
): Outages["unobserved"] {
  const clients = [...(scopes.clientPlaces ?? [])]
    .filter(([, { zone }]) => zones.some(([first]) => first!.zone === zone))
    .map(([client]) => client);
  return listCommonStops(scopes, clients)
    .filter(({ from, until }) => from < end && until > start)
    .map((stop) => {
      let [from, until] = [start, Number.POSITIVE_INFINITY];
      for (const { isSuccess, until: time } of attempts) {
        if (isSuccess && time <= stop.from) from = Math.max(from, time);
        else if (isSuccess) until = Math.min(until, time);
      }
      return { from, until };
    });
}

function divide(attempts: readonly Attempt[], field: "zone" | "partition"): Attempt[][] {
  const scopes = new Map<string, Attempt[]>();
  for (const each of attempts) {
    const name = each[field];
    if (name !== undefined && !scopes.get(name)?.push(each)) scopes.set(name, [each]);
  }
  return [...scopes.values()];
}

/** Omits the gaps in which nothing was sent. */
function splitAtSuccesses(attempts: readonly Attempt[], start: number): Gap[] {
  const times = [start];
  for (const { isSuccess, until } of attempts) if (isSuccess) times.push(until);
  times.sort((one, other) => one - other).push(Number.POSITIVE_INFINITY);
  const gaps: Gap[] = [];
  let next = 0;
  for (const attempt of attempts) {
    if (attempt.from < times[next]!) gaps.at(-1)!.attempts.push(attempt);
    else {
      while (times[next]! <= attempt.from) next += 1;
      gaps.push({ from: times[next - 1]!, until: times[next]!, attempts: [attempt] });
    }
  }
  return gaps;
}

/** @param pairGaps in chronological order for each pair */
function notePreviousOutages(pairGaps: readonly Gap[]): void {
  const troubled = pairGaps.filter(({ attempts }) => attempts.some((it) => it.isTroubled));
  for (const gaps of groupBy(troubled, ({ attempts }) => attempts[0]!.partition).values()) {
    const zones = [...groupBy(gaps, ({ attempts }) => attempts[0]!.zone).values()];
    for (const own of zones)
      for (const other of zones) if (other !== own && other.length > 1) compareZones(own, other);
  }
}

function compareZones(own: readonly Gap[], other: readonly Gap[]): void {
  let at = 1;
  for (const gap of own) {
    for (const attempt of gap.attempts) {
      while (at < other.length - 1 && other[at]!.until <= attempt.from) at += 1;
      if (!contains(other[at]!, attempt.from)) continue;
      gap.previousOutages ??= new Map();
      gap.previousOutages.set(attempt, [
        ...(gap.previousOutages.get(attempt) ?? []),
        other[at - 1]!,
      ]);
    }
  }
}

const contains = ({ from, until }: Gap, time: number): boolean => from <= time && time < until;

/** `longest` can be a wait that proves no outage, which the upper bound must still cover. */
function findStalls(gaps: readonly Gap[], excluded: ReadonlySet<Attempt>) {
  const stalls = new Set<Stall>();
  let longest: Stall | undefined;
  let longestProven: Stall | undefined;
  for (const gap of gaps) {
    for (const stall of splitIntoStalls(gap, excluded)) {
      const length = stall.until - stall.from;
      if (!longest || length > longest.until - longest.from) longest = stall;
      const slow = length >= minOutage && findOneSlowAttempt(gap, excluded);
      if (!slow && stall.troubled.length > 0) stalls.add(stall);
      for (const proven of slow ? splitWithout(gap, slow, excluded) : [stall])
        if (!longestProven || getLength(proven) > getLength(longestProven)) longestProven = proven;
    }
  }
  if (longestProven) stalls.add(longestProven);
  return { stalls: [...stalls].sort((one, other) => getLength(other) - getLength(one)), longest };
}

function splitIntoStalls(gap: Gap, excluded: ReadonlySet<Attempt>): readonly Stall[] {
  const stalls: Stall[] = [];
  let stall: Stall | undefined;
  let pendingUntil = 0;
  for (const attempt of gap.attempts) {
    if (excluded.has(attempt)) continue;
    const { from, until, provenUntil, isTroubled } = attempt;
    // Another zone had two outages where this one sent nothing to tell them apart.
    const isSecond = gap.previousOutages?.get(attempt)?.some((it) => contains(it, pendingUntil));
    const continues = isTroubled && stall?.troubled.length && !isSecond;
    const latest = continues ? pendingUntil + maxSilence : stall?.until;
    if (from > latest!) stall = undefined;
    pendingUntil = Math.max(pendingUntil, until);
    if (!attempt.isWaiting) continue;
    if (stall === undefined) stalls.push((stall = { from, until: from, troubled: [], gap }));
    stall.until = Math.max(stall.until, Math.min(provenUntil, gap.until));
    if (isTroubled) stall.troubled.push(attempt);
  }
  return stalls;
}

/** An attempt that waited alone while others were served may only have met a dead server. */
function findOneSlowAttempt({ attempts }: Gap, excluded: ReadonlySet<Attempt>) {
  const isDelayed = (it: Attempt) =>
    it.isWaiting && (it.isTroubled || getLength(it) >= minOutage) && !excluded.has(it);
  const first = attempts.find(isDelayed);
  const isAlone = first?.isOvertaken && first.operation === attempts.findLast(isDelayed)!.operation;
  return isAlone ? first.operation : undefined;
}

/** The waits of the other attempts count, even if they overlap the slow one. */
function splitWithout(gap: Gap, slow: Operation, excluded: ReadonlySet<Attempt>) {
  const attempts = gap.attempts.filter((it) => it.isWaiting && it.operation !== slow);
  return splitIntoStalls({ ...gap, attempts }, excluded);
}

/** A rarely written pair has long gaps, so pairs that were down together bound each other. */
function shareSuccesses(troubles: Trouble[]): void {
  troubles.sort((one, other) => one.from - other.from);
  const nearby = new Set<Trouble>();
  const narrow = ({ from, until, extent }: Trouble, { gap }: Trouble): void => {
    if (gap.from > from || gap.until < until) return;
    extent.from = Math.max(extent.from, gap.from);
    extent.until = Math.min(extent.until, gap.until);
  };
  for (const trouble of troubles) {
    for (const peer of nearby) {
      if (peer.until + maxSilence < trouble.from) nearby.delete(peer);
      else {
        narrow(trouble, peer);
        narrow(peer, trouble);
      }
    }
    nearby.add(trouble);
  }
}

/** True if the attempt overlaps a network partition that kept its client from the majority. */
export const isOnMinoritySide = (
  { isolatedSides }: OutageScopes,
  { process, invoked, completed }: Operation,
): boolean =>
  isolatedSides?.some(
    ({ from, until, clients, hasOtherClients }) =>
      hasOtherClients && invoked < until && (completed ?? until) >= from && clients.has(process),
  ) === true;

/** Selects the gaps of `longestOutage`: those with most of their attempts outside a minority side. */
export const selectConnected = ({ scopes = {} }: History) =>
  scopes.isolatedSides &&
  ((attempts: readonly Attempt[]): boolean =>
    2 * attempts.filter((each) => isOnMinoritySide(scopes, each.operation)).length <
    attempts.length);

/** Returns the longest write outage in [from, until] outside a minority side. */
export function longestOutage(history: History, from: SimTime, until: SimTime): Outage {
  const [stall] = new Gaps(history, from, until).findOutages(selectConnected(history)).stalls;
  return {
    from: stall?.from ?? from,
    until: stall?.until ?? from,
    length: stall ? getLength(stall) : 0,
    ...(stall && stall.gap.until > until && { isUnfinished: true }),
  } as Outage;
}
