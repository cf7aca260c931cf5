/**
 * A table change reaches a partition's replicas through its log. Every leader therefore agrees on
 * whether an index, a stream or TTL exists, and new log consumers start at a definite position.
 * Storage nodes notify their replicas of the change, and the leader logs it if it has not already.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { asSetup } from "../../../kernel/topology.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { createDerivedDataSetup, streamName, streamSince } from "../derived.ts";
import { stopPropagating } from "../index-propagation/entry-sender.ts";
import type { GroupCommand } from "../messages/records.ts";
import type { TableSpecUpdate } from "../messages/tables.ts";
import type { ReplicaEffects } from "../messages.ts";
import { logGroupCommand } from "../replication-group/group-commands.ts";
import type { ReplicaSetup } from "../replication-group/setup.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import { scheduleTtlScan } from "../time-to-live/ttl-scan.ts";

type TableChangeCommand = Extract<GroupCommand, { kind: "table" }>;

/** Leader only: logs the change unless it is already logged. */
export function onTableSpecUpdate(
  state: ReplicaState,
  { number, spec }: TableSpecUpdate,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (state.role !== "leader" || number <= (state.tableIs?.number ?? 0)) return;
  if (state.tableLogged !== undefined && state.tableLogged >= number) return;
  state.tableLogged = number;
  logGroupCommand(state, { kind: "table", number, spec }, at, effects);
}

/** Applies the new table definition. Log consumers that it adds start at this position. */
export function applyTable(
  state: ReplicaState,
  lsn: Lsn,
  command: TableChangeCommand,
  effects: ReplicaEffects,
): void {
  const previousConsumers = state.setup.derived?.followers ?? [];
  const previousLabel = state.setup.derived?.table.stream?.label;
  adoptTable(state, command);
  // A leader that missed the change that disabled a stream sees only the next stream's label.
  const isNewStream = state.setup.derived?.table.stream?.label !== previousLabel;
  for (const name of state.setup.derived?.followers ?? []) {
    if (previousConsumers.includes(name) && !(name === streamName && isNewStream)) continue;
    state.consumerPositions ??= new Map();
    state.consumerPositions.set(name, lsn);
    if (name === streamName) state.consumerPositions.set(streamSince, lsn);
  }
  if (state.role !== "leader") return;
  effects.mark("table-changed-at-a-partition");
  stopPropagating(state, effects);
  state.publishing = undefined;
  effects.cancelTimer("stream");
  effects.cancelTimer("expiry");
  scheduleTtlScan(state, effects);
}

/** Takes the table definition from the log, a checkpoint or a snapshot. */
export function adoptTable(
  state: ReplicaState,
  { number, spec }: Omit<TableChangeCommand, "kind">,
): void {
  const { helpers: derivedDataServers } = state.setup;
  if (derivedDataServers === undefined || number <= (state.tableIs?.number ?? 0)) return;
  state.tableIs = { number, spec };
  const { derived: _previousDerived, ...baseSetup } = state.setup;
  const derivedData = createDerivedDataSetup(spec, derivedDataServers);
  const setup: ReplicaSetup =
    derivedData === undefined ? baseSetup : { ...baseSetup, derived: derivedData };
  state.setup = asSetup(setup);
}
