/**
 * DynamoDB's exemptions. Each returns the reason why a guarantee does not apply to a run, or
 * undefined if the guarantee applies. A mark is a named event that a role emits: `marks` counts
 * them, and `lastMarked` holds the time at which each last occurred.
 */

import { precedes } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { isWrite } from "../../../sim/client/history.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { listSortedEntries } from "../../../sim/parts/collections/ordered-map.ts";
import { getBallotRound } from "../../../sim/parts/replication/ballot.ts";
import type { PreparedPart } from "../../../sim/systems/dynamodb/messages/transactions.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import { streamConsumer } from "../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import { transactionCoordinator } from "../../../sim/systems/dynamodb/transactions/coordinator.ts";
import { isLedger, parseLedgerEntry } from "../../../sim/systems/dynamodb/transactions/ledger.ts";
import { maxClockDivergence } from "../../checks/exemptions/clock-exemptions.ts";
import {
  type DiskConditions,
  listDamagedMachines,
  listLossyDisks,
} from "../../checks/exemptions/disk-exemptions.ts";
import type { ItemLoss } from "../../checks/exemptions/item-exemptions.ts";
import {
  dropEarlierDiskFaults,
  type Exemption,
  keepFaultsOf,
} from "../../checks/exemptions/item-exemptions.ts";
import { classifyFinalReads } from "../../checks/histories/recovers-after-healing.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { getRegionlessItemName } from "../../history-analysis/global-item-name.ts";
import { splitTransactions } from "../../history-analysis/single-item-operations.ts";
import { locateFleetItems } from "./groups/fleet-groups.ts";
import { listReplicationGroups } from "./groups/replication-groups.ts";
import { readDuration } from "./timing.ts";

export const anyOf =
  (...exemptions: readonly Exemption[]): Exemption =>
  (run) =>
    exemptions.map((exemption) => exemption(run)).find((reason) => reason !== undefined);

export const weakWrites = ({ settings }: Pick<RunConditions, "settings">) =>
  settings.writeQuorum === "1"
    ? "with writeQuorum=1, a failover can lose acknowledged writes"
    : undefined;

const hadFailover = ({ world }: RunConditions): boolean =>
  world
    .instancesOf(replica)
    .some(({ starts, state }) => starts > 1 || getBallotRound(state.promised) > 1);

export const unsafeQuorum: Exemption = (run) => {
  const reason = weakWrites(run);
  if (reason !== undefined && run.faults.length > 0 && hadFailover(run)) return reason;
  const disk = listLossyDisks(run).find(({ machine }) => machine.startsWith("storage-"));
  return disk && `the disk of ${disk.machine} loses writes that it reported as flushed`;
};

export const unsafeLeases = ({ faults, settings }: Pick<RunConditions, "faults" | "settings">) =>
  maxClockDivergence(faults, readDuration(settings, "leaderLease")) >
  readDuration(settings, "leaseSafetyMargin")
    ? "clocks can diverge by more than leaseSafetyMargin within one lease"
    : undefined;

/**
 * Applies if clock skew makes read timestamps unsafe. A new leader bounds its predecessor's read
 * timestamps by its own clock, so the skew over the whole run matters.
 */
export const unsafeReadTimestamps: Exemption = ({ faults, settings, loadEnds }) =>
  [
    settings.oneRoundReadTransactions,
    settings.thomasWriteRule,
    settings.concurrentPrepares,
  ].includes("on") &&
  maxClockDivergence(faults, loadEnds) > readDuration(settings, "leaseSafetyMargin")
    ? "read timestamps require storage clocks that agree within leaseSafetyMargin"
    : undefined;

/**
 * Applies if two members of a group lost their disks and are not rebuilt. A wiped replica needs
 * every other member to recover, and restoring from the archive is not modeled.
 */
export const lostGroup: Exemption = ({ faults, world }) => {
  const wiped = new Set(faults.flatMap((fault) => (fault.kind === "wipe" ? fault.machine : [])));
  for (const { members, views } of wiped.size < 2 ? [] : listReplicationGroups(world)) {
    const unrecoveredMembers = members.filter((member) => {
      const role = views.find(({ address }) => address === member)?.state.role ?? "recovering";
      // A wiped replacement starts to join again.
      const isEmpty = role === "recovering" || role === "joining";
      return isEmpty && wiped.has(member.slice(member.indexOf("@") + 1));
    });
    if (unrecoveredMembers.length > 1)
      return `${unrecoveredMembers.join(" and ")} lost their disks before any of them was rebuilt`;
  }
  return undefined;
};

/**
 * Applies if all storage replicas of a group are drained. A drained node does not lead again until
 * it restarts, and a shortened run can omit the restart.
 */
export const drainedGroup: Exemption = ({ world }) => {
  const group = listReplicationGroups(world).find(
    ({ members, views }) =>
      views.length === members.length &&
      views.every(({ state }) => state.draining || state.setup.kind === "log"),
  );
  return group && `${group.members.join(", ")} were all drained and never restarted`;
};

/**
 * Applies if a machine other than a storage node lost data that has no other copy. The model keeps
 * one copy of a consumer's state and of the archive, and at least two of a stream record.
 */
export const lostOnlyCopy: Exemption = (run) => {
  const replicated = /^(storage|streams|replicator)-/;
  const machine = listDamagedMachines(run).find((name) => !replicated.test(name));
  if (machine !== undefined) return `${machine} lost its disk, which is not replicated`;
  return explainLostShards(run);
};

/** Applies if two stream servers of a Region lost their disks, which can be the only two with a record. */
export function explainLostShards(run: DiskConditions): string | undefined {
  const servers = listDamagedMachines(run).filter((name) => name.startsWith("streams-"));
  const regions = groupBy(servers, (name) => name.slice(0, name.lastIndexOf("-")));
  const pair = [...regions.values()].find(({ length }) => length > 1);
  return pair && `${pair.join(" and ")} lost their disks, so a stream record can have no copy left`;
}

export const expiredRecords: Exemption = ({ world, settings }) =>
  world.now >
  Math.min(readDuration(settings, "streamRetention"), readDuration(settings, "tombstoneRetention"))
    ? "stream records or tombstones can expire during the run"
    : undefined;

export const explainLoss: Exemption = (run, all) => {
  const lost = all?.filter(({ loss }) => loss !== "conditional-conflicts");
  if (lost?.length === 0) return "each Region evaluates conditions on its own replica";
  if (!lost) return anyOf(unsafeQuorum, lostGroup, drainedGroup, blockedFinalReads)(run);
  const conflict = regionConflicts(run, lost) ?? skippedWrites(run);
  if (conflict !== undefined) return conflict;
  // A disk matters only to the partitions that it holds or held.
  const members = listMembers(
    run,
    lost.map(({ item }) => item),
  );
  const isLocal = members.length > 0 && run.settings.writeQuorum !== "1";
  const local = isLocal ? dropEarlierDiskFaults(keepFaultsOf(members, run), lost) : run;
  return (
    anyOf(unsafeQuorum, lostGroup)(local) ??
    lostRemoteGroup(run, lost) ??
    explainLostSplit(keepFaultsOf(members, run))
  );
};

/** A parent that has forgotten a split accepts later writes to the keys of its child. */
function explainLostSplit(run: RunConditions): string | undefined {
  if (!run.marks.has("split-applied")) return undefined;
  const splitAt = run.lastMarked.get("split-applied")!;
  const faults = listLossyDisks(run).filter(({ from }) => from <= splitAt);
  return faults[0] && `the disk of ${faults[0].machine} may have lost the record of a split`;
}

function listMembers({ world }: RunConditions, items: readonly ItemLoss["item"][]): string[] {
  const partitions = new Set(items.map(locateFleetItems(world)));
  return world
    .instancesOf(replica)
    .filter(({ state }) => partitions.has(state.setup.partition))
    .flatMap(({ state }) => [...state.setup.members, ...state.members]);
}

/** A write of a global table never reaches a Region that has lost the item's group. */
function lostRemoteGroup(run: RunConditions, [lost]: readonly ItemLoss[]): string | undefined {
  const copies = run.world
    .instancesOf(replica)
    .map(({ state }) => ({ ...lost!.item, table: state.setup.table ?? "" }))
    .filter(({ table }) => table !== lost!.item.table && table.includes(":"))
    .filter((item) => getRegionlessItemName({ key: "", item }) === getRegionlessItemName(lost!));
  return lostGroup(keepFaultsOf(listMembers(run, copies), run));
}

/**
 * Applies if conflicting writes in different Regions can discard an acknowledged write.
 * `regions-converge` checks the outcome of these conflicts instead.
 */
const regionConflicts: Exemption = ({ world, faults, loadEnds, history }, lost) => {
  if (!world.instancesOf(streamConsumer).some(({ state }) => state.setup.replication !== undefined))
    return undefined;
  const operations = splitTransactions(history.operations).filter(isWrite);
  // Preloaded items are put into every Region at time 0.
  const writers = operations.filter(({ phase, invoked }) => phase === "load" || invoked > 0);
  if (new Set(writers.map(({ key }) => key)).size < 2) return undefined;
  if (maxClockDivergence(faults, loadEnds) > 0)
    return "with clock skew between Regions, last writer wins can discard the later write";
  if (operations.some(({ kind }) => kind === "update" || kind === "delete"))
    return "an update or delete in one Region does not see writes that are still being replicated";
  const puts = writers.filter((each) => each.retryOf === undefined).map((each) => each.argument);
  const isRepeat = (each: ItemLoss) =>
    isOvertakenRetry(each, writers) || repeatsPreloadedValue(each, operations);
  return new Set(puts).size < puts.length || lost?.every(isRepeat)
    ? "a put that repeats an item's value has no stream record, so an earlier write of another Region can win"
    : undefined;
};

/** True if the lost put was its Region's first write to the item, and another Region wrote it too. */
function repeatsPreloadedValue(lost: ItemLoss, writes: readonly Operation[]): boolean {
  const [preloaded, put] = writes.filter(({ key }) => key === lost.key);
  const name = getRegionlessItemName(lost);
  return (
    preloaded?.phase === "service" &&
    put?.invoked === lost.invoked &&
    put.argument === preloaded.argument &&
    writes.some(
      (it) => it.phase === "load" && it.key !== lost.key && getRegionlessItemName(it) === name,
    )
  );
}

/** True if an earlier attempt may have stored the value, and another Region wrote between the two. */
function isOvertakenRetry({ key, invoked }: ItemLoss, writes: readonly Operation[]): boolean {
  const retry = writes.find((each) => each.key === key && each.invoked === invoked);
  if (retry?.retryOf === undefined) return false;
  const earlier = writes.find(
    ({ request, retryOf = request, outcome }) => retryOf === retry.retryOf && outcome === "info",
  );
  return (
    earlier !== undefined &&
    writes.some(
      (other) =>
        other.key !== retry.key &&
        other.outcome !== "fail" &&
        !precedes(retry, other) &&
        !precedes(other, earlier),
    )
  );
}

/**
 * Applies if every item that is still prepared belongs to a completed transaction. A repeated
 * prepare can arrive after its transaction was canceled, and only a later request for that item
 * releases it.
 */
export const latePrepares: Exemption = ({ world, marks, lastMarked, loadEnds, settle }) => {
  const repeatedPrepareMarks = [
    "coordinator-asks-again",
    "transaction-recovered",
    "transaction-taken-over",
  ];
  if (!repeatedPrepareMarks.some((name) => marks.has(name))) return undefined;
  const duringFinalReads = (name: string): boolean =>
    (lastMarked.get(name) ?? 0) >= loadEnds + settle;
  // A transaction is identified by its timestamp.
  const completed = new Set<number>();
  const prepared: PreparedPart[] = [];
  for (const { state } of world.instancesOf(replica)) {
    for (const [, { value, extras }] of listSortedEntries(state.items)) {
      prepared.push(...listPreparedParts(extras));
      const entry =
        value !== undefined && isLedger(state.setup.table) ? parseLedgerEntry(value) : undefined;
      if (entry?.stage === "completed") completed.add(entry.stamp);
    }
  }
  // The run can end before a recovery that a final read has started.
  const isRecovering = ({ id }: PreparedPart): boolean =>
    world.instancesOf(transactionCoordinator).some(({ state }) => state.running.has(id));
  const isReleasing =
    duringFinalReads("late-prepare-released") ||
    (duringFinalReads("transaction-recovered") && prepared.some(isRecovering));
  if (duringFinalReads("transaction-stalled") && !isReleasing) return undefined;
  return prepared.length > 0 && prepared.every(({ stamp }) => completed.has(stamp))
    ? "a prepare that arrives after its transaction has ended stays until the item is requested again"
    : undefined;
};

const blockedFinalReads: Exemption = ({ history, settings }) => {
  const failed = settings.readsBypassPrepared === "off" ? classifyFinalReads(history).failed : [];
  return failed.length > 0 && failed.every(({ error }) => error === "transaction-conflict")
    ? "with readsBypassPrepared=off, the read that discovers a stalled transaction is rejected"
    : undefined;
};

/**
 * Applies if a transaction's write was skipped under the Thomas write rule. The rule keeps a
 * history serializable, but not in real-time order.
 */
export const skippedWrites: Exemption = ({ settings, history }) =>
  settings.thomasWriteRule === "on" &&
  history.operations.some(
    ({ kind, outcome, parts = [] }) =>
      kind === "transact-write" &&
      outcome === "ok" &&
      parts.some(({ version, position }) => version === 0 && position === undefined),
  )
    ? "thomasWriteRule ordered a transaction before a write that was already committed"
    : undefined;
