/**
 * The one definition of a write outage: a period in which writes are pending or failing and none is
 * served. Idle time before and after it does not count. A throttled, aborted or rejected attempt
 * is neither pending nor served: a router can throttle writes to a partition that has no leader. A
 * write that a failed leader acknowledges and later rolls back counts as failed. A read outage is
 * defined in the same way.
 */

import type { SimTime } from "../kernel/time.ts";
import { type History, isPaged, type Operation, type OutageScopes } from "./history.ts";
import type { RequestId } from "./operation.ts";
import { minOutage, type Outage, OutageTracker, type PendingWrite } from "./outage-tracker.ts";
import { classifyFailure, isServed, mayWrite } from "./request-classes.ts";

export { minOutage, type Outage };

export interface Outages {
  /** The longest outage seen by the clients that no network partition has isolated. */
  readonly table: Outage;
  /** All of those clients' outages of the whole table that lasted at least `minOutage`. */
  readonly all: readonly Outage[];
  /** The same for the minority sides, whose outages can overlap. */
  readonly allMinority: readonly (Outage & { readonly clients: ReadonlySet<string> })[];
  /** The same for single table partitions. */
  readonly allPartial: readonly Outage[];
  /** Like `table`, for each table partition. Empty if no write was slow or failed. */
  readonly partitions: ReadonlyMap<string, Outage>;
  /** The longest outage on a minority side. Absent if no client there sent a write. */
  readonly minority?: Outage;
  /** The longest outage on each side, if there is no single majority side with clients. */
  readonly equalSides: readonly Outage[];
  /** In µs, the longest wait of a single attempt that a later write overtook. It may hide an outage. */
  readonly longestHang: number;
  /** Set if writes to the whole table, or to a part of it, were still failing at the end. */
  readonly ongoing?: "table" | "part";
}

/** Returns the workload's writes and write transactions, and the reads that `startsWrite` selects. */
export function listWriteRequests(
  { operations }: History,
  startsWrite?: OutageScopes["startsWrite"],
): readonly Operation[] {
  let hasWritingTransactions: boolean | undefined;
  return operations.filter((operation) => {
    if (operation.phase !== "load") return false;
    if (!mayWrite(operation)) return operation.kind === "get" && startsWrite?.(operation) === true;
    if (operation.kind !== "transaction") return true;
    hasWritingTransactions ??= operations.some(
      ({ kind, parts }) =>
        kind === "transaction" && mayWrite({ kind, outcome: "ok", parts: parts ?? [] }),
    );
    return hasWritingTransactions;
  });
}

/** Returns the longest outage in [from, until] of the table or of any one of its partitions. */
export const longestOutage = (history: History, from: SimTime, until: SimTime): Outage =>
  selectLongest(findOutages(history, from, until));

export const selectLongest = ({ table, partitions, equalSides }: Outages): Outage =>
  [...partitions.values(), ...equalSides].reduce(pickLonger, table);

const pickLonger = (one: Outage, other: Outage): Outage =>
  other.length > one.length ? other : one;

const minCoveredFraction = 0.75;

/** True if the whole table's outage is about as long as that of one of its partitions. */
export const coversOutage = (whole: Outage, part: Outage): boolean =>
  whole.length >= minCoveredFraction * part.length ||
  (whole.length >= minOutage && part.length - whole.length < minOutage);

/**
 * Finds the longest outage in [from, until] for each group of clients and keys.
 *
 * @param period limits `table` and `partitions` to the outages that overlap it
 */
export function findOutages(
  history: History,
  from: SimTime,
  until: SimTime,
  access: "read" | "write" = "write",
  period?: { readonly from: number; readonly until: number },
): Outages {
  const scopes: OutageScopes = history.scopes ?? {};
  const attempts =
    access === "write"
      ? listWriteRequests(history, scopes.startsWrite)
      : history.operations.filter((each) => each.phase === "load" && !mayWrite(each));
  const { retries, hasDelays } = surveyAttempts(attempts);
  const { faults = [] } = scopes;
  const table = new TableTracker(() => new OutageTracker(from, until, { faults, period }));
  // A side's outage begins after its last served write and ends with the next, whenever those are.
  const sideTrackers = (scopes.isolatedSides ?? []).map((side) => ({
    side,
    tracker: new TableTracker(
      () => new OutageTracker(from, until, { faults, period: side, isIsolated: true }),
    ),
  }));
  const isReadStep = (attempt: Operation): boolean => access === "write" && !mayWrite(attempt);
  const slowRead = findSlowLatency(attempts.filter(isReadStep), faults);
  for (const attempt of attempts) {
    if (attempt.invoked >= until) break;
    const write = isAboutAvailability(attempt)
      ? toPendingWrite(attempt, scopes, retries, until, isReadStep(attempt) ? slowRead : undefined)
      : { declinedAt: attempt.invoked };
    if (write === undefined) continue;
    const partition =
      (hasDelays || scopes.rolledBack) && attempt.parts === undefined && !isPaged(attempt)
        ? scopes.findPartition?.(attempt)
        : undefined;
    for (const { side, tracker } of sideTrackers)
      if (side.clients.has(attempt.process)) tracker.add(write, partition);
    if (!isOnMinoritySide(scopes, attempt)) table.add(write, partition);
  }
  const sides = sideTrackers.map(({ side, tracker }) => ({ side, ...tracker.finish() }));
  const finishSides = (hasOtherClients: boolean) =>
    sides
      .filter(({ side }) => side.hasOtherClients === hasOtherClients)
      .map(selectSideOutage)
      .filter(({ length }) => length > 0);
  const minorityOutages = finishSides(true);
  return {
    ...(sides.some(({ side, ongoing }) => ongoing && !side.hasOtherClients) && { ongoing: "part" }),
    ...table.finish(),
    equalSides: finishSides(false),
    allMinority: sides
      .filter(({ side }) => side.hasOtherClients)
      .flatMap(({ side: { clients }, ...own }) =>
        [...own.all, selectSideOutage(own)].map((outage) => ({ ...outage, clients })),
      ),
    ...(minorityOutages.length > 0 && { minority: minorityOutages.reduce(pickLonger) }),
  };
}

/**
 * Returns a latency well above those before the first fault, from `minOutage` to 1 s. Between
 * distant Regions, a healthy request can take longer than the shortest outage.
 */
export function findSlowLatency(
  attempts: readonly Operation[],
  faults: OutageScopes["faults"] = [],
): number {
  const firstFault = Math.min(...faults.map(({ from }) => from));
  const latencies: number[] = [];
  for (const attempt of attempts) {
    const { phase, invoked, completed = invoked } = attempt;
    if (invoked >= firstFault || latencies.length === 1_000) break;
    if (phase === "load" && completed < firstFault && isServed(attempt))
      latencies.push(completed - invoked);
  }
  const [, , thirdLongest = 0] = latencies.sort((one, other) => other - one);
  return Math.max(minOutage, Math.min(2.5 * thirdLongest, 1_000_000));
}

/**
 * Returns undefined if the attempt says nothing about availability.
 *
 * @param slowRead for the read of a read-modify-write, the latency from which it counts as waiting
 */
function toPendingWrite(
  attempt: Operation,
  scopes: OutageScopes,
  retries: ReadonlyMap<RequestId, Retry>,
  until: SimTime,
  slowRead: number | undefined,
): PendingWrite | undefined {
  const isReadStep = slowRead !== undefined;
  const { request, invoked, completed = until } = attempt;
  const isRolledBack = isServed(attempt) && scopes.rolledBack?.has(request) === true;
  if (isRolledBack && scopes.precedesFailure?.(invoked)) return undefined;
  const isServedDurably = isServed(attempt) && !isRolledBack;
  const servedAt = isServedDurably && !isReadStep ? completed : undefined;
  const { next, followsFailure = false } = retries.get(request) ?? {};
  const isServedAtOnce = isServedDurably && completed - invoked < (slowRead ?? minOutage);
  // No write may follow a read, so only a read that is slow or fails can start an outage.
  if (isServedAtOnce && isReadStep && !followsFailure) return undefined;
  const stoppedAt = isServedAtOnce ? undefined : scopes.findClientStop?.(attempt.process, invoked);
  let last = attempt;
  for (let retry = next; retry; retry = retries.get(retry.request)?.next) last = retry;
  // An outdated route explains one failure on a database that has recovered, but not two.
  const failsAgain = next !== undefined && hasFailed(next);
  const isResolved = !failsAgain && !hasFailed(last) && !scopes.rolledBack?.has(last.request);
  return {
    invoked,
    // A client that has stopped is no longer waiting for the database.
    pendingUntil: Math.min(
      Math.max(completed, next?.invoked ?? 0),
      stoppedAt ?? Number.POSITIVE_INFINITY,
    ),
    servedAt,
    resolvedAt: isResolved ? (last.completed ?? until) : Number.POSITIVE_INFINITY,
    startsWaiting: !followsFailure && !isServedAtOnce,
  };
}

function selectSideOutage({ table, partitions }: TableOutages): Outage {
  const longest = [...partitions]
    .map(([partition, outage]): Outage => ({ ...outage, partition }))
    .reduce(pickLonger, table);
  return coversOutage(table, longest) ? table : longest;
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

const hasFailed = (attempt: Operation): boolean => classifyFailure(attempt)?.cause === "failed";

const isAboutAvailability = (attempt: Operation): boolean =>
  isServed(attempt) || hasFailed(attempt);

interface Retry {
  /** The attempt that repeated this one after it had failed. */
  next?: Operation;
  /** An earlier attempt of the same request failed. */
  readonly followsFailure: boolean;
}

/** Links failed attempts to their retries, and finds whether any attempt was slow or failed. */
function surveyAttempts(attempts: readonly Operation[]) {
  const retries = new Map<RequestId, Retry>();
  const lastFailures = new Map<RequestId, Retry>();
  let hasDelays = false;
  for (const attempt of attempts) {
    const { request, retryOf, invoked, completed = Number.POSITIVE_INFINITY } = attempt;
    const failure = retryOf === undefined ? undefined : lastFailures.get(retryOf);
    const isFailure = hasFailed(attempt);
    if (isFailure || (isServed(attempt) && completed - invoked >= minOutage)) hasDelays = true;
    if (failure !== undefined) failure.next ??= attempt;
    else if (!isFailure) continue;
    const entry = { followsFailure: failure !== undefined };
    retries.set(request, entry);
    if (isFailure) lastFailures.set(retryOf ?? request, entry);
  }
  return { retries, hasDelays };
}

type TableOutages = Pick<
  Outages,
  "table" | "all" | "allPartial" | "partitions" | "ongoing" | "longestHang"
>;

/** Follows the writes of one group of clients, to the whole table and to each of its partitions. */
class TableTracker {
  private readonly createTracker: () => OutageTracker;
  private readonly table: OutageTracker;
  private readonly partitions = new Map<string, OutageTracker>();

  constructor(createTracker: () => OutageTracker) {
    this.createTracker = createTracker;
    this.table = createTracker();
  }

  add(write: PendingWrite | { declinedAt: number }, partition: string | undefined): void {
    if ("declinedAt" in write) {
      this.table.addDeclined(write.declinedAt);
      if (partition !== undefined) this.partitions.get(partition)?.addDeclined(write.declinedAt);
      return;
    }
    this.table.add(write);
    if (partition === undefined) return;
    if (!this.partitions.has(partition)) this.partitions.set(partition, this.createTracker());
    this.partitions.get(partition)!.add(write);
  }

  finish(): TableOutages {
    const table = this.table.finish();
    const partitions = [...this.partitions].map(([name, each]) => ({ name, ...each.finish() }));
    return {
      ...(partitions.some(({ isOngoing }) => isOngoing) && { ongoing: "part" }),
      ...(table.isOngoing && { ongoing: "table" }),
      table: table.longest,
      all: table.all,
      allPartial: [...this.partitions].flatMap(([partition, { allOfSeveral }]) =>
        allOfSeveral.map((each) => ({ ...each, partition })),
      ),
      longestHang: table.longestHang,
      // One delayed write does not show that its partition was unavailable.
      partitions: new Map(partitions.map(({ name, longestOfSeveral }) => [name, longestOfSeveral])),
    };
  }
}
