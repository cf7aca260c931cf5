import type { Address } from "../../../../sim/kernel/role.ts";
import { ChangedKeys } from "../../../../sim/parts/collections/key-changes.ts";
import type {
  CassandraMessage,
  CassandraRecord,
} from "../../../../sim/systems/cassandra/messages.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { emptyRow } from "../../../../sim/systems/cassandra/rows.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import { findViolation } from "../../../history-analysis/rules/expected-write.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";

/** A hint that a node has stored and must keep until replica `to` has the write. */
interface OwedHint {
  readonly to: Address;
  readonly key: string;
  readonly id: number;
  readonly timestamp: number;
  readonly since: number;
}

const noHints = new Map<number, unknown>();

export const cassandraHintsAreKept = defineInvariant({
  name: "cassandra-hints-are-kept",
  label: "hints are kept until delivered",
  aspect: "other",
  violation: "a hint was dropped early or delivered late",
  statement:
    "A node keeps a hint until its target has flushed the write, unless it stops while the hint is only in memory. It never delivers a hint after gc_grace_seconds.",
  source: "Cassandra's manual, hints",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    /** The hints that must still be kept, by holder and then by "<target> <ID>". */
    const owedHints = new Map<Address, Map<string, OwedHint>>();
    const changesByHolder = new Map<Address, Map<Address, ChangedKeys<number>>>();

    function checkHint({ self, hints, setup }: NodeState, hintId: string): string | undefined {
      const hint = owedHints.get(self)!.get(hintId);
      if (hint === undefined) return undefined;
      count();
      const { to, key, id, timestamp, since } = hint;
      if (getLatestTimestamp(hints.get(to)?.get(id)?.row ?? emptyRow) >= timestamp)
        return undefined;
      owedHints.get(self)!.delete(hintId);
      const log = tracker.getLog(key);
      // A tombstone replaces a counter regardless of timestamps.
      if (log.hasStored(to, timestamp) || (log.isCounter && log.mutations.length > 0))
        return undefined;
      if (tracker.maxClock - since > setup.config.gcGrace) return undefined;
      return `${self} dropped its hint for ${key} before ${to} had stored the write with timestamp ${timestamp}`;
    }

    /** A hint that has not changed since its last check is still kept. */
    function checkAllHints(state: NodeState): string | undefined {
      const owed = owedHints.get(state.self)!;
      const changed = new Set<string>();
      for (const [to, changes] of changesByHolder.get(state.self) ?? []) {
        for (const id of changes.take(state.hints.get(to) ?? noHints))
          if (owed.has(`${to} ${id}`)) changed.add(`${to} ${id}`);
      }
      count(owed.size - changed.size);
      return findViolation(changed, (hintId) => checkHint(state, hintId));
    }

    return (step) => {
      const roleStep = tracker.observe(step);
      const { event, actor } = roleStep;
      const { address, state } = actor;
      if (event?.kind === "persisted") {
        const { record } = event;
        // A "kept" record stores a hint, and a "delivered" record deletes it.
        if (record.kind !== "kept" && record.kind !== "delivered") return undefined;
        const { to, key, id, row } = record;
        const hintId = `${to} ${id}`;
        if (record.kind === "kept") {
          const byTarget = changesByHolder.get(address) ?? new Map<Address, ChangedKeys<number>>();
          changesByHolder.set(address, byTarget.set(to, byTarget.get(to) ?? new ChangedKeys()));
          byTarget.get(to)!.add(id);
          const timestamp = getLatestTimestamp(row);
          owedHints.get(address)!.set(hintId, { to, key, id, timestamp, since: record.at });
        }
        return checkHint(state, hintId);
      }
      if (tracker.hasLostData || !owedHints.has(address)) owedHints.set(address, new Map());
      for (const { to, id } of tracker.losses.unflushedHints)
        owedHints.get(address)!.delete(`${to} ${id}`);
      let error = findExpiredDelivery(roleStep);
      if (event !== undefined && !(event.kind === "timer" && event.timer === "hints")) {
        for (const effect of roleStep.effects)
          if (effect.kind === "send" && effect.message.kind === "hint")
            error ??= checkHint(state, `${effect.to} ${effect.message.id}`);
        return error;
      }
      return error ?? checkAllHints(state);
    };
  },
});

function findExpiredDelivery({
  actor: { state, clock },
  effects,
}: RoleStep<NodeState, CassandraMessage, CassandraRecord>): string | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "hint") continue;
    const { key, id } = effect.message;
    const since = state.hints.get(effect.to)?.get(id)?.since ?? clock;
    if (clock - since > state.setup.config.gcGrace)
      return `${state.self} sent ${effect.to} an expired hint for ${key}, which could undo a delete`;
  }
  return undefined;
}
