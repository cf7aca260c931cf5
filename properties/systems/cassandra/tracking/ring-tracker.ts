/**
 * Tracks the true ring, which is defined by each node's own status. Cassandra 5.0 spreads ring changes by gossip,
 * so quorums overlap only if changes happen one at a time and coordinators learn of them in time.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import type {
  CassandraMessage,
  CassandraRecord,
  RingStatus,
} from "../../../../sim/systems/cassandra/messages.ts";
import { getRingStatus, hasRingChanges } from "../../../../sim/systems/cassandra/ring-status.ts";
import type { Cluster, NodeState } from "../../../../sim/systems/cassandra/state.ts";
import type { RoleStep } from "../../../contracts/property.ts";

export type RingView = Pick<NodeState, "ring" | "nextRing">;

export class RingTracker {
  /** The current members, as space-separated addresses. Empty before the first step. */
  ring = "";
  /** The members after all pending joins and leaves have completed. */
  nextRing = "";
  /**
   * The number of ring changes that could lose data by design, because of skipped streaming,
   * concurrent changes or a lost status.
   */
  unsafeChanges = 0;
  /** When a node last changed its status, or 0. */
  changedAt = 0;
  private readonly statuses = new Map<Address, RingStatus>();
  private isStreaming = false;
  private isChangeUnsafe = false;

  observe(
    { event, actor: { state, address } }: RoleStep<NodeState, CassandraMessage, CassandraRecord>,
    hasLostData: boolean,
    now: number,
  ): void {
    if (this.ring === "") this.rebuild(state.setup.cluster);
    if (!hasRingChanges(state.setup.cluster)) return;
    const status = getRingStatus(state, address);
    if (status !== this.statuses.get(address)) {
      this.change(state, status, hasLostData);
      this.changedAt = now;
    }
    if (this.ring === this.nextRing) return;
    const isStreamTimer =
      event?.kind === "timer" &&
      event.timer === (status === "joining" ? "join" : "leave") &&
      isMoving(status);
    // A "take-over" message is a joining node's request to stream data from this node.
    const isSource = event?.kind === "message" && event.message.kind === "take-over";
    if (isStreamTimer) this.isStreaming = true;
    if ((isStreamTimer || isSource) && state.ring !== this.ring) this.isChangeUnsafe = true;
  }

  /** Whether a write that completes now under this view has reached a quorum of current and future replicas. */
  isCurrent({ ring, nextRing }: RingView): boolean {
    if (this.isStreaming) return ring === this.ring && nextRing === this.nextRing;
    return ring === this.ring || nextRing === this.ring;
  }

  private change({ self, setup }: NodeState, status: RingStatus, hasLostData: boolean): void {
    const { autoBootstrap, decommission } = setup.config;
    const isStreamed = (kind: string, byDefault: boolean): boolean =>
      setup.cluster.changes?.find((it) => it.machine === self && it.kind === kind)?.streaming ??
      byDefault;
    const before = this.ring;
    this.statuses.set(self, status);
    this.rebuild(setup.cluster);
    const moving = [...this.statuses.values()].filter(isMoving).length;
    const skipsStreaming =
      (status === "normal" && !isStreamed("join", autoBootstrap)) ||
      (status === "left" && !isStreamed("remove", decommission));
    if (moving > 1 || skipsStreaming || hasLostData) this.isChangeUnsafe = true;
    if (this.isChangeUnsafe && this.ring !== before) this.unsafeChanges += 1;
    if (moving > 0) return;
    this.isStreaming = false;
    this.isChangeUnsafe = false;
  }

  private rebuild({ members, joining }: Cluster): void {
    for (const member of members) {
      if (!this.statuses.has(member))
        this.statuses.set(member, joining.includes(member) ? "out" : "normal");
    }
    const list = (moving: RingStatus): string =>
      members.filter((member) => ["normal", moving].includes(this.statuses.get(member)!)).join(" ");
    this.ring = list("leaving");
    this.nextRing = list("joining");
  }
}

const isMoving = (status: RingStatus): boolean => status === "joining" || status === "leaving";
