/**
 * The four session guarantees (Terry et al., PDIS 1994) for customers whose requests reach several
 * Regions. Log positions are not comparable across Regions, so a value is traced to the put that
 * wrote it, and puts are ordered by real time. Of two concurrent puts, neither is older.
 */

import { getEnd, getStart } from "../../../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { toSeconds } from "../../../../sim/kernel/time.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { itemName } from "../../../../sim/parts/requests/item-key.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { parseGlobalTableName } from "../../../../sim/systems/dynamodb/global-tables/regions.ts";
import {
  defineHistoryCheck,
  type Finding,
  type HistoryCheck,
} from "../../../contracts/property.ts";
import {
  findVersionBefore,
  type ObservedVersion,
  recordObservedVersion,
} from "../../../history-analysis/known-versions.ts";
import { getOperationItem } from "../../../history-analysis/possible-writes.ts";

/**
 * A set of customers. Each customer has one client in each of the `tenants`, and the number at the
 * end of a client's name identifies the customer.
 */
export interface Customers {
  readonly name: string;
  readonly tenants: readonly string[];
}

const citation = "Terry et al., Session Guarantees for Weakly Consistent Replicated Data, 1994";

/** Read your writes, and monotonic reads. */
export const keepTheirReads = (customers: Customers): HistoryCheck =>
  defineHistoryCheck({
    name: `${customers.name}-customers-reads-are-monotonic`,
    label: `${customers.name} customers' reads are monotonic`,
    aspect: "staleness",
    violation: "reads went back in time",
    statement: `A ${customers.name} customer never reads an older value than one they have already written or read.`,
    source: citation,
    check: ({ operations }) =>
      findUnsupportedWrites(operations) ?? checkReads(operations, customers),
  });

/** Monotonic writes and writes-follow-reads, checked in the Region that accepted the write. */
export const keepTheirWrites = (customers: Customers): HistoryCheck =>
  defineHistoryCheck({
    name: `${customers.name}-customers-writes-survive`,
    label: `${customers.name} customers' writes survive`,
    aspect: "loss",
    violation: "writes overwritten by older values",
    statement: `A ${customers.name} customer's write is never overwritten by a value that they had already written or read.`,
    source: citation,
    check: ({ operations }) =>
      findUnsupportedWrites(operations) ?? checkWrites(operations, customers),
  });

/**
 * Updates and deletes cannot be traced, because an update's result is not in its request and a
 * delete leaves no value.
 */
const findUnsupportedWrites = (operations: readonly Operation[]): Finding | undefined =>
  operations.some((one) => isWrite(one) && one.kind !== "put" && one.outcome !== "fail")
    ? createUnknownFinding("the history has updates or deletes, and this check can trace only puts")
    : undefined;

function checkReads(operations: readonly Operation[], customers: Customers): Finding {
  const findPut = indexPutsByValue(operations);
  // The values that each customer has seen, keyed by customer and item. A value's version is the
  // start time of the put that wrote it.
  const known = new Map<string, ObservedVersion[]>();
  const staleReads: Violation[] = [];
  let checked = 0;
  for (const operation of listCustomerOperations(operations, customers)) {
    const sessionKey = `${getCustomerNumber(operation)} ${getGlobalItemName(operation)}`;
    const put = findPut(operation);
    if (operation.kind === "get") {
      const before = findVersionBefore(known.get(sessionKey), getStart(operation));
      if (before !== undefined) checked += 1;
      if (before !== undefined && getLatestEffectTime(put) < before.version) {
        staleReads.push({ affected: operation, read: operation, by: before.by });
      }
    }
    if (put !== undefined) recordObservedVersion(known, sessionKey, getStart(put), operation);
  }
  if (checked === 0)
    return createUnknownFinding("no customer read an item that they had already read or written");
  const missedOwnWrites = staleReads.filter(({ by }) => by.kind === "put").length;
  const reason =
    `${staleReads.length} of ${counted(checked, "read")} returned an older value than the customer had already seen` +
    (staleReads.length === 0
      ? ""
      : `, and ${missedOwnWrites} of them missed the customer's own write`);
  return createFinding(checked, reason, staleReads[0]);
}

/** `read` exposes a violation for `affected`, because it does not reflect the operation `by`. */
interface Violation {
  readonly affected: Operation;
  readonly read: Operation;
  readonly by: Operation;
}

function createFinding(checked: number, reason: string, first: Violation | undefined): Finding {
  if (first === undefined) return { verdict: "holds", checked, reason };
  const { affected, read, by } = first;
  return {
    verdict: "broken",
    checked,
    reason: `${reason}; the first was on ${affected.key}, by ${affected.process} at ${toSeconds(affected.invoked)} s`,
    at: read.completed ?? read.invoked,
    operations: [by.request, read.request],
  };
}

/** What one customer has seen of one item, across all Regions. */
interface ItemSession {
  /** When the customer first observed each put, by request ID, in chronological order. */
  readonly observedAt: Map<number, number>;
  /** The customer's own puts, by Regional table. A version is the start time of a put. */
  readonly ownPuts: Map<string, ObservedVersion[]>;
}

function checkWrites(operations: readonly Operation[], customers: Customers): Finding {
  const findPut = indexPutsByValue(operations);
  const sessions = collectSessions(listCustomerOperations(operations, customers), findPut);
  const overwritten: Violation[] = [];
  let checked = 0;
  for (const read of operations) {
    if (!isStrongRead(read)) continue;
    // The request ID of the put whose value the read returned, or -1 if there is none.
    const returnedPut = findPut(read)?.request ?? -1;
    for (const { observedAt, ownPuts } of sessions.get(getGlobalItemName(read)) ?? []) {
      const lastOwnPut = findVersionBefore(ownPuts.get(read.key), getStart(read));
      const [firstObservedAt = Number.POSITIVE_INFINITY] = observedAt.values();
      if (lastOwnPut === undefined || firstObservedAt >= lastOwnPut.version) continue;
      checked += 1;
      const seenAt = observedAt.get(returnedPut) ?? Number.POSITIVE_INFINITY;
      if (seenAt < lastOwnPut.version)
        overwritten.push({ affected: lastOwnPut.by, read, by: lastOwnPut.by });
    }
  }
  if (checked === 0)
    return createUnknownFinding("no customer wrote an item that they had already read or written");
  const reason = `in ${overwritten.length} of ${checked} reads, a customer's write had been overwritten by a value that they had seen before writing`;
  return createFinding(checked, reason, overwritten[0]);
}

/** Maps each item to the session of every customer who used it. */
function collectSessions(
  completedOperations: readonly Operation[],
  findPut: (candidate: Operation) => Operation | undefined,
): ReadonlyMap<string, readonly ItemSession[]> {
  const byCustomer = new Map<string, ItemSession>();
  const byItem = new Map<string, ItemSession[]>();
  for (const operation of completedOperations) {
    const item = getGlobalItemName(operation);
    const sessionKey = `${getCustomerNumber(operation)} ${item}`;
    let known = byCustomer.get(sessionKey);
    if (known === undefined) {
      known = { observedAt: new Map(), ownPuts: new Map() };
      byCustomer.set(sessionKey, known);
      byItem.set(item, [...(byItem.get(item) ?? []), known]);
    }
    const put = findPut(operation);
    if (put === undefined) continue;
    const { observedAt, ownPuts } = known;
    if (!observedAt.has(put.request)) observedAt.set(put.request, getEnd(operation));
    if (operation.kind === "put")
      recordObservedVersion(ownPuts, operation.key, getStart(operation), operation);
  }
  return byItem;
}

const isStrongRead = ({ kind, outcome, consistency }: Operation): boolean =>
  kind === "get" && outcome === "ok" && consistency === "strong";

const createUnknownFinding = (reason: string): Finding => ({
  verdict: "unknown",
  checked: 0,
  reason,
});

/** Lists the customers' successful puts and strongly consistent reads, in order of completion. */
const listCustomerOperations = (
  operations: readonly Operation[],
  { tenants }: Customers,
): readonly Operation[] =>
  operations
    .filter(({ phase, tenant = "" }) => phase === "load" && tenants.includes(tenant))
    .filter((one) => isStrongRead(one) || (one.kind === "put" && one.outcome === "ok"))
    .sort((left, right) => getEnd(left) - getEnd(right));

/**
 * Returns a function that finds the put whose value an operation wrote or read. It returns
 * undefined if there was no item or the value cannot be traced.
 */
function indexPutsByValue(
  operations: readonly Operation[],
): (candidate: Operation) => Operation | undefined {
  const puts = new Map<string, Operation>();
  const identifyValue = (operation: Operation, value: Value | undefined) =>
    `${getGlobalItemName(operation)} ${typeof value} ${value}`;
  for (const operation of operations) {
    if (operation.kind !== "put" || operation.outcome === "fail") continue;
    puts.set(identifyValue(operation, operation.argument), operation);
  }
  return (candidate) =>
    candidate.kind === "put" ? candidate : puts.get(identifyValue(candidate, candidate.result));
}

/** The latest time at which the put may have taken effect, or -Infinity if there is no put. */
const getLatestEffectTime = (put: Operation | undefined): number =>
  put === undefined ? Number.NEGATIVE_INFINITY : getEnd(put);

const getCustomerNumber = ({ process: name }: Operation): string =>
  name.slice(name.lastIndexOf("-") + 1);

/** The item's name without its Region. */
function getGlobalItemName(operation: Operation): string {
  const { table, ...key } = getOperationItem(operation);
  return itemName(table === undefined ? key : { ...key, table: parseGlobalTableName(table) });
}
