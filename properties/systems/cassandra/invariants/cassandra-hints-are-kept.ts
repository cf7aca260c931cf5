import type { Address } from "../../../../sim/kernel/role.ts";
import type {
  CassandraMessage,
  CassandraRecord,
} from "../../../../sim/systems/cassandra/messages.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { emptyRow } from "../../../../sim/systems/cassandra/rows.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";

/** A hint that a node has stored and must keep until replica `to` has the write. */
interface OwedHint {
  readonly to: Address;
  readonly key: string;
  readonly timestamp: number;
  /** The time of the first hint for this row. Hints for one row are merged and expire together. */
  readonly since: number;
}

export const cassandraHintsAreKept = defineInvariant({
  name: "cassandra-hints-are-kept",
  label: "hints are kept until delivered",
  aspect: "other",
  violation: "a hint was dropped early or delivered late",
  statement:
    "A node keeps a hint until its target has flushed the write, and never delivers it after gc_grace_seconds.",
  source: "Cassandra's manual, hints",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    /** The hints that must still be kept, by holder and then by "<target> <key>". */
    const owedHints = new Map<Address, Map<string, OwedHint>>();

    function checkHint({ self, hints, setup }: NodeState, hintId: string): string | undefined {
      const hint = owedHints.get(self)!.get(hintId);
      if (hint === undefined) return undefined;
      count();
      const { to, key, timestamp, since } = hint;
      if (getLatestTimestamp(hints.get(to)?.get(key)?.row ?? emptyRow) >= timestamp)
        return undefined;
      owedHints.get(self)!.delete(hintId);
      const log = tracker.getLog(key);
      // A tombstone replaces a counter regardless of timestamps.
      if (log.hasStored(to, timestamp) || (log.isCounter && log.mutations.length > 0))
        return undefined;
      if (tracker.maxClock - since > setup.config.gcGrace) return undefined;
      return `${self} dropped its hint for ${key} before ${to} had stored the write with timestamp ${timestamp}`;
    }

    return (step) => {
      const roleStep = tracker.observe(step);
      const { event, actor } = roleStep;
      if (event?.kind === "message") return undefined;
      const { address, state } = actor;
      if (event?.kind === "persisted") {
        const { record } = event;
        // A "kept" record stores a hint, and a "delivered" record deletes it.
        if (record.kind !== "kept" && record.kind !== "delivered") return undefined;
        const { to, key, row } = record;
        const hintId = `${to} ${key}`;
        if (record.kind === "kept") {
          const hints = owedHints.get(address)!;
          const timestamp = Math.max(
            getLatestTimestamp(row),
            hints.get(hintId)?.timestamp ?? Number.NEGATIVE_INFINITY,
          );
          hints.set(hintId, {
            to,
            key,
            timestamp,
            since: state.hints.get(to)?.get(key)?.since ?? record.at,
          });
        }
        return checkHint(state, hintId);
      }
      if (event !== undefined && !(event.kind === "timer" && event.timer === "hints"))
        return undefined;
      if (tracker.hasLostData || !owedHints.has(address)) owedHints.set(address, new Map());
      let error = findExpiredDelivery(roleStep);
      for (const hintId of owedHints.get(address)!.keys()) error ??= checkHint(state, hintId);
      return error;
    };
  },
});

function findExpiredDelivery({
  actor: { state, clock },
  effects,
}: RoleStep<NodeState, CassandraMessage, CassandraRecord>): string | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "hint") continue;
    const { key } = effect.message;
    const since = state.hints.get(effect.to)?.get(key)?.since ?? clock;
    if (clock - since > state.setup.config.gcGrace)
      return `${state.self} sent ${effect.to} an expired hint for ${key}, which could undo a delete`;
  }
  return undefined;
}
