import type { Address } from "../../../../sim/kernel/role.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { SyncKey } from "../../../../sim/systems/relational/patroni/sync-key.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import type { CommitLevel, Config } from "../../../../sim/systems/relational/settings.ts";
import type { ServerState } from "../../../../sim/systems/relational/state.ts";
import { listDurableRecords } from "../../../checks/durable-records.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";
import { type Acknowledged, readAcknowledged, type ServerStep } from "../acknowledged.ts";
import { formatWalPosition, getLsn, toWalPosition } from "../log-positions.ts";
import { satisfiesCommitLevel } from "../rules/commit-level.ts";
import { trackSemiSyncFallback } from "../semi-sync.ts";
import { isManagedByPatroni, SyncKeyHistory } from "../sync-keys.ts";

/**
 * Checks each acknowledged commit against what the servers have actually flushed, rather than what
 * they reported to the primary.
 */
export const relationalCommitsMeetDurabilityLevel = defineInvariant({
  name: "relational-commits-meet-durability-level",
  label: "commits reach their durability level",
  aspect: "other",
  violation: "commits acknowledged before they were durable",
  statement:
    "When a commit is acknowledged, it is on every disk that its synchronous_commit level requires.",
  source:
    "PostgreSQL manual, synchronous_commit and synchronous_standby_names; MySQL manual, semisynchronous replication",
  watches: [server],
  // Some runs have nothing to check, because faults can keep a short run from promoting a primary.
  skipIfNothingChecked: true,
  createCheck: ({ count }) => new CommitLevelChecker(count),
});

/** The furthest LSNs that a standby has received and applied, by the level that waits for them. */
type StandbyProgress = Readonly<Record<"remote_write" | "remote_apply", number>>;

class CommitLevelChecker {
  private readonly count: () => void;
  private readonly listAcknowledged = readAcknowledged();
  private readonly isAsynchronous = trackSemiSyncFallback();
  private readonly syncKeys = new SyncKeyHistory();
  /**
   * The servers that have flushed each WAL position. A server still counts if it later rewinds its
   * log, because its acknowledgment may be in flight.
   */
  private readonly holdersByPosition = new Map<number, Set<Address>>();
  private readonly progressByTimeline = new Map<number, Map<Address, StandbyProgress>>();

  constructor(count: () => void) {
    this.count = count;
  }

  afterStep(step: Step): string | undefined {
    const roleStep = step.by(server)!;
    const { state } = roleStep.actor;
    this.recordProgress(roleStep);
    const required = this.isAsynchronous(roleStep) ? 0 : countRequiredStandbys(state.setup.config);
    this.syncKeys.record(roleStep);
    let error = this.checkStartOfService(roleStep, required);
    if (error !== undefined) return error;
    for (const commit of this.listAcknowledged(step)) {
      this.count();
      error =
        this.checkStandbys(state, commit, required) ?? this.checkDisks(state, commit, required);
      if (error !== undefined) return error;
    }
    return undefined;
  }

  private recordProgress(roleStep: ServerStep): void {
    const { address, state } = roleStep.actor;
    for (const durable of listDurableRecords(roleStep)) {
      if (durable.kind !== "records") continue;
      for (const record of durable.records) {
        const position = toWalPosition(record);
        const holders = this.holdersByPosition.get(position) ?? new Set<Address>();
        this.holdersByPosition.set(position, holders.add(address));
      }
    }
    const isStandby = state.source !== undefined;
    if (!isStandby) return;
    const standbys = this.progressByTimeline.get(state.timeline) ?? new Map();
    const before = standbys.get(address);
    standbys.set(address, {
      remote_write: Math.max(before?.remote_write ?? 0, state.wal.log.last),
      remote_apply: Math.max(before?.remote_apply ?? 0, state.applied),
    });
    this.progressByTimeline.set(state.timeline, standbys);
  }

  /** The commits of earlier timelines are durable only once the new primary's first record is. */
  private checkStartOfService({ effects, actor: { state } }: ServerStep, required: number) {
    if (!effects.some((each) => each.kind === "mark" && each.name === "primary-serves"))
      return undefined;
    const firstPosition = toWalPosition(recordAt(state.wal.log, state.primaryState!.begins)!);
    if ((this.holdersByPosition.get(firstPosition)?.size ?? 0) > required) return undefined;
    return `${state.self} began to serve before its first record ${formatWalPosition(firstPosition)} was on the required disks`;
  }

  private checkStandbys(state: ServerState, { level, position }: Acknowledged, required: number) {
    if (level !== "remote_write" && level !== "remote_apply") return undefined;
    const standbys = [...(this.progressByTimeline.get(state.timeline)?.values() ?? [])];
    const reached = standbys.filter((each) => each[level] >= getLsn(position)).length;
    if (reached >= required) return undefined;
    return `commit ${formatWalPosition(position)} was acknowledged at level ${level} when only ${reached} of the ${required} required standbys had reached that level`;
  }

  private checkDisks(state: ServerState, { level, position }: Acknowledged, synchronous: number) {
    const holders = this.holdersByPosition.get(position) ?? new Set();
    const isOnPrimarysDisk = holders.has(state.self);
    const standbyDisks = holders.size - (isOnPrimarysDisk ? 1 : 0);
    // Free the entry, because a commit is acknowledged only once.
    this.holdersByPosition.delete(position);
    const unmet = findUnmetKey(this.syncKeys.listReadable(state.timeline), level, holders);
    if (unmet !== undefined)
      return `commit ${formatWalPosition(position)} was acknowledged before it was on ${unmet.count} of the synchronous standbys ${unmet.standbys.join(", ")}`;
    if (satisfiesCommitLevel({ level, synchronous, isOnPrimarysDisk, standbyDisks }))
      return undefined;
    return `commit ${formatWalPosition(position)} was acknowledged at level ${level} before it was on the required disks (standbys with it on disk: ${standbyDisks})`;
  }
}

/** Patroni lowers the count when standbys fail. Its /sync key lists the synchronous standbys. */
const countRequiredStandbys = (config: Config): number =>
  isManagedByPatroni(config) ? Number(config.synchronousModeStrict) : config.synchronousStandbys;

const findUnmetKey = (keys: readonly SyncKey[], level: CommitLevel, holders: Set<Address>) =>
  level === "on" || level === "remote_apply"
    ? keys.find(
        ({ standbys, count }) => standbys.filter((standby) => holders.has(standby)).length < count,
      )
    : undefined;
