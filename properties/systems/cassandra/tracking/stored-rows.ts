/** Tracks the rows on the nodes' disks, including those that exist before the run. */

import type { Address } from "../../../../sim/kernel/role.ts";
import { appendTo } from "../../../../sim/parts/collections/group-by.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { initialTimestamp } from "../../../../sim/systems/cassandra/initial-items.ts";
import type {
  CassandraMessage,
  CassandraRecord,
} from "../../../../sim/systems/cassandra/messages.ts";
import type { NodeSetup, NodeState } from "../../../../sim/systems/cassandra/state.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import type { Quorum } from "../rules/quorums.ts";
import type { DataLosses } from "./data-losses.ts";
import type { Confirmation, KeyLog, Mutation } from "./key-log.ts";
import { listMutations, listRows } from "./request-terms.ts";

/** An initial item counts as a write that all its replicas have acknowledged. */
export function confirmInitialItem(
  log: KeyLog,
  { key, timestamp }: Mutation,
  replicas: readonly Address[],
  quorum: Quorum,
): void {
  for (const address of replicas) log.stored.set(address, timestamp);
  log.receivers.set(timestamp, [...replicas]);
  const counts = { added: 0, subtracted: 0, diskLosses: 0, unsafeChanges: 0 };
  log.confirm({ key, timestamp, quorum, by: "acknowledged", step: -1, ...counts });
}

export const toFullQuorum = (
  replicas: readonly Address[],
  { cluster: { dataCentres, places } }: NodeSetup,
): Quorum => ({
  total: replicas.length,
  byDataCenter: dataCentres.map(
    (name) => replicas.filter((each) => places[each]!.dataCentre === name).length,
  ),
});

export function listInitialMutations({
  initialItems = [],
  config,
}: NodeSetup): readonly Mutation[] {
  const put = { kind: "put", request: -1 as RequestId, condition: undefined } as const;
  return initialItems.flatMap((item) =>
    listMutations({ ...put, ...item }, initialTimestamp, 0, config),
  );
}

/** A counter that exists before the run starts at 0, like a new one. */
export const isInitialZero = ({ timestamp, value }: Mutation): boolean =>
  timestamp === initialTimestamp && value === 0;

export function recordStored(
  logs: { getLog(key: string): KeyLog },
  address: Address,
  record: CassandraRecord,
): void {
  // A "kept" record is a hint.
  if (record.kind === "kept") {
    const log = logs.getLog(record.key);
    log.latestHint = Math.max(log.latestHint, getLatestTimestamp(record.row));
  }
  for (const { key, row } of listRows(record)) {
    const log = logs.getLog(key);
    const timestamp = getLatestTimestamp(row);
    if (!log.hasStored(address, timestamp)) log.stored.set(address, timestamp);
  }
}

export function recordReceived(
  logs: { getLog(key: string): KeyLog },
  { actor, event, effects }: RoleStep<NodeState, CassandraMessage, CassandraRecord>,
): void {
  for (const effect of effects) {
    if (effect.kind !== "persist" || effect.record.kind !== "row") continue;
    const { key, row } = effect.record;
    appendTo(logs.getLog(key).receivers, getLatestTimestamp(row), actor.address);
  }
  if (event?.kind !== "message" || event.message.kind !== "write") return;
  // A node does not log a write that its row has already replaced.
  const { key, row } = event.message;
  const [existing, timestamp] = [actor.state.rows.get(key), getLatestTimestamp(row)];
  if (existing !== undefined && getLatestTimestamp(existing) > timestamp)
    appendTo(logs.getLog(key).receivers, timestamp, actor.address);
}

/** Call after a loss. A node that lost nothing still has the writes that it has not flushed. */
export function recordKeysWithoutCopies(
  keys: ReadonlyMap<string, KeyLog>,
  losses: DataLosses,
): void {
  for (const [key, log] of keys) {
    const mayLackFlushedCopy = ({ by, diskLosses, quorum, timestamp }: Confirmation): boolean =>
      by === "acknowledged" &&
      losses.countMachinesSince(diskLosses, key) >=
        Math.max(1, quorum.total, log.listHolders(timestamp).length);
    const hasIntactCopy = ({ diskLosses, timestamp }: Confirmation): boolean => {
      const lost = losses.listMachinesSince(diskLosses, key);
      return log.receivers.get(timestamp)?.some((address) => !lost.has(address)) === true;
    };
    log.mayHaveLostAllCopies ||=
      log.confirmations.some(mayLackFlushedCopy) && !log.acknowledged.every(hasIntactCopy);
  }
}
