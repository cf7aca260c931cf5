/**
 * Divides an outage by the reasons that the replicas' statuses recorded. The faults show only which
 * replicas were running and connected, and therefore whose status counts.
 */

import type { Operation } from "../../sim/client/history.ts";
import { countLeading } from "../../sim/parts/collections/binary-search.ts";
import type { ElectionRules, ReplicaQuorum } from "../contracts/failover-status.ts";
import type { RoleStatus } from "../contracts/system-checks.ts";
import { isMajority } from "../history-analysis/rules/majority.ts";
import type { OutageCause, OutageReason } from "../results/incident.ts";

export interface StatusChange {
  readonly at: number;
  readonly status: RoleStatus;
}

/** An election winner, which need not have served. */
interface Tenure {
  readonly at: number;
  readonly machine: string;
  readonly epoch: number;
}

export interface Takeover {
  readonly machine: string;
  readonly at: number;
  readonly isFailover: boolean;
}

export interface GroupLog {
  /** By machine. */
  readonly statuses: Map<string, StatusChange[]>;
  readonly tenures: Tenure[];
  readonly takeovers: Takeover[];
}

export interface FaultLog {
  /** The times at which a fault began or ended, or a machine stopped or started. */
  readonly changes: readonly number[];
  /** Returns the machine of an address. */
  locate(address: string): string;
  isDown(machine: string, time: number): boolean;
  hasCrashed(machine: string, from: number, until: number): boolean;
  areSeparated(one: string, other: string, time: number): boolean;
}

export interface ObservedOutage {
  readonly from: number;
  readonly until: number;
  /** When a write was next served, if one was. The last failed write can precede the takeover. */
  readonly resumedBy?: number | undefined;
  /** The replication group of the affected writes. */
  readonly group?: string | undefined;
  /** The attempts that failed or waited. */
  readonly writes?: readonly Pick<Operation, "process" | "invoked" | "completed" | "error">[];
  /** The times at which writes were sent that were then throttled. */
  readonly throttles?: readonly number[];
  /** The times at which writes were acknowledged that were later rolled back. */
  readonly rollbacks?: readonly number[];
}

export type Reason = Omit<OutageCause, "from" | "until">;

interface Moment extends GroupLog {
  readonly faults: FaultLog;
  readonly outage: ObservedOutage;
  readonly time: number;
  readonly rules: ElectionRules;
}

const unexplained: Reason = { reason: "unexplained" };

/** The follower whose obstacle comes first in this list is the closest to taking over. */
const followerReasons: readonly OutageReason[] = [
  "election",
  "detection",
  "lock-expiry",
  "yielding",
  "lock-service",
  "standby-quorum",
  "recovery",
  "lag",
  "not-synchronous",
  "never-promoted",
];

export const detectorReasons: readonly OutageReason[] = ["detection", "lock-expiry", "leaderless"];

export const isLeading = ({ state, afterElection }: RoleStatus): boolean =>
  state === "serving" || afterElection !== undefined;

const findStatus = (changes: readonly StatusChange[] = [], time: number): RoleStatus | undefined =>
  changes[countLeading(changes, ({ at }) => at <= time) - 1]?.status ??
  // An idle follower takes its first step only when it is needed.
  (changes[0]?.status.state === "standby" ? changes[0].status : undefined);

const getObstacle = ({ obstacle, state }: RoleStatus): OutageReason | undefined =>
  obstacle ?? (state === "electing" ? "election" : state === "recovering" ? "recovery" : undefined);

export function listCauses(log: GroupLog, faults: FaultLog, outage: ObservedOutage): OutageCause[] {
  const { from, until } = outage;
  const changes = [...log.statuses.values()].flat();
  const detectionTime = changes[0]?.status.rules?.detectionTime ?? 0;
  const times = [
    ...faults.changes,
    ...(outage.throttles ?? []),
    ...changes.flatMap(({ at, status }) =>
      status.state === "serving" ? at : [at, at - detectionTime],
    ),
  ].filter((time) => time > from && time < until);
  const starts = [...new Set([from, ...times])].sort((one, other) => one - other);
  const causes: OutageCause[] = [];
  const add = (reason: Reason, start: number, end: number) =>
    appendCause(causes, reason, start, end);
  let detectorStart: number | undefined;
  let hasElectionBegun = false;
  for (const [index, time] of starts.entries()) {
    const end = starts[index + 1] ?? until;
    const found = findReason({ ...log, faults, outage, time, rules: findRules(log, time) });
    if (!detectorReasons.includes(found.reason)) {
      detectorStart = undefined;
      hasElectionBegun = found.reason === "election";
      add(found, time, end);
      continue;
    }
    // Failure detectors restart when a replica stops, starts or gains or loses a connection.
    if (
      detectorStart === undefined ||
      hasConnectivityChanged(log, faults, starts[index - 1]!, time)
    )
      detectorStart = time;
    const covered = Math.max(time, Math.min(end, detectorStart + detectionTime));
    // A follower that waits to repeat a failed election has already detected the failure.
    add(
      hasElectionBegun && found.reason !== "lock-expiry" ? { reason: "election" } : found,
      time,
      covered,
    );
    add(unexplained, covered, end);
  }
  return causes;
}

export function appendCause(causes: OutageCause[], reason: Reason, from: number, until: number) {
  if (until <= from) return;
  const last = causes.at(-1);
  if (last && isSameReason(last, reason)) causes[causes.length - 1] = { ...last, until };
  else causes.push({ ...reason, from, until });
}

function hasConnectivityChanged(log: GroupLog, faults: FaultLog, before: number, time: number) {
  if (!faults.changes.includes(time)) return false;
  const machines = [...log.statuses.keys(), ...findRules(log, time).voters.map(faults.locate)];
  return machines.some(
    (one) =>
      faults.isDown(one, before) !== faults.isDown(one, time) ||
      machines.some(
        (other) =>
          faults.areSeparated(one, other, before) !== faults.areSeparated(one, other, time),
      ),
  );
}

const isSameReason = (one: Reason, other: Reason): boolean =>
  one.reason === other.reason &&
  one.activity === other.activity &&
  one.machines?.join() === other.machines?.join();

/** The members of a group can change, and its latest leader knows them best. */
function findRules({ statuses, tenures }: GroupLog, time: number): ElectionRules {
  const leader = tenures.findLast(({ at }) => at <= time);
  const changes = leader ? statuses.get(leader.machine) : [...statuses.values()][0];
  return findStatus(changes, time)?.rules ?? { voters: [...statuses.keys()], detectionTime: 0 };
}

function findReason(moment: Moment): Reason {
  const { statuses, tenures, takeovers, faults, outage, time, rules } = moment;
  const { voters, hasLockService } = rules;
  const members = hasLockService ? [...statuses.keys()] : voters.map(faults.locate);
  const running = members.filter((machine) => !faults.isDown(machine, time));
  if (running.length === 0) return { reason: "all-down" };
  const connected = running.filter((machine) =>
    isMajority(voters.length - listUnreachable(moment, machine, voters).length, voters.length),
  );
  if (connected.length === 0) return { reason: hasLockService ? "lock-service" : "no-majority" };
  const voting = connected.filter((machine) => !findStatus(statuses.get(machine), time)?.isEmpty);
  if (voting.length < connected.length && !isMajority(voting.length, voters.length))
    return { reason: "empty-replicas" };
  if (areClientsSeparated(moment, connected)) return { reason: "client-isolation" };
  const tenure = tenures.findLast(({ at }) => at <= time);
  const status = tenure && findStatus(statuses.get(tenure.machine), time);
  const isLeaderConnected = tenure !== undefined && connected.includes(tenure.machine);
  const next = takeovers.find(({ at }) => at > time && at <= (outage.resumedBy ?? outage.until));
  if (isLeaderConnected && status && isLeading(status))
    return explainLeader(moment, tenure, status, next) ?? explainFollowers(moment, connected);
  // An idle leader takes no step, so only a takeover shows that it had failed.
  if (tenure === undefined && next === undefined) return unexplained;
  const found = explainFollowers(moment, connected);
  if (tenure === undefined || !detectorReasons.includes(found.reason)) return found;
  if (!isLeaderConnected)
    return outage.resumedBy === undefined || next?.isFailover ? found : { reason: "leader-away" };
  const hasSteppedDown = !faults.hasCrashed(tenure.machine, tenure.at, time);
  return hasSteppedDown && found.reason === "detection" ? { reason: "leaderless" } : found;
}

const listUnreachable = ({ faults, time }: Moment, from: string, addresses: readonly string[]) =>
  addresses
    .map(faults.locate)
    .filter((machine) => faults.isDown(machine, time) || faults.areSeparated(from, machine, time));

/** Returns the unreachable members, if the others are too few. */
function findMissing(moment: Moment, from: string, quorum: ReplicaQuorum | undefined) {
  if (quorum === undefined) return undefined;
  const missing = listUnreachable(moment, from, quorum.members);
  return quorum.members.length - missing.length < quorum.size ? missing : undefined;
}

function areClientsSeparated({ outage, faults, time }: Moment, machines: readonly string[]) {
  const { writes = [] } = outage;
  const isSeparated = ({ process }: (typeof writes)[number]) =>
    machines.every((machine) => faults.areSeparated(faults.locate(process), machine, time));
  return writes.length > 0 && writes.every(isSeparated);
}

const nameReplicas = ({ faults }: Moment, { concerns }: RoleStatus) =>
  concerns?.length ? { machines: concerns.map(faults.locate) } : {};

/** Returns undefined if the followers are replacing this leader, although it is connected. */
function explainLeader(
  moment: Moment,
  { machine, at: electedAt }: Tenure,
  status: RoleStatus,
  next: Takeover | undefined,
): Reason | undefined {
  const { statuses, tenures, takeovers, outage, time, rules } = moment;
  const { obstacle, awaitsReplicas, afterElection, quorum } = status;
  const rivalChanges = [...statuses].flatMap(([name, changes]) =>
    next && next.machine !== machine && name !== machine ? changes : [],
  );
  const suspectedAt = rivalChanges
    .filter(
      ({ at }) => at > Math.max(electedAt, outage.from - rules.detectionTime) && at <= next!.at,
    )
    .filter((change) => getObstacle(change.status) === "election")
    .reduce((min, { at }) => Math.min(min, at), Number.POSITIVE_INFINITY);
  if (time >= suspectedAt) return undefined;
  const missing = findMissing(moment, machine, quorum);
  if (missing)
    return {
      reason: "write-quorum",
      machines: missing,
      ...(quorum?.hasArbiter && { hasArbiter: true }),
    };
  if (obstacle) return { reason: obstacle, ...nameReplicas(moment, status) };
  if (awaitsReplicas) return { reason: "replication" };
  if (afterElection) return { reason: "takeover", activity: afterElection };
  const replacedAt = tenures.find(({ at }) => at > time)?.at ?? Number.POSITIVE_INFINITY;
  if (outage.rollbacks?.some((at) => at >= electedAt && at < replacedAt))
    return { reason: "rollback" };
  if (areClientsSeparated(moment, [machine])) return { reason: "client-isolation" };
  if (time >= suspectedAt - rules.detectionTime) return undefined;
  const takeover = takeovers.findLast(({ at }) => at > outage.from && at <= time);
  // The leader has no write in progress. If one was throttled, it may have reached the leader.
  return takeover && !outage.throttles?.some((at) => at >= takeover.at && at <= time)
    ? { reason: "retries" }
    : unexplained;
}

function explainFollowers(moment: Moment, connected: readonly string[]): Reason {
  const reasons = connected.flatMap((machine): Reason[] => {
    const status = findStatus(moment.statuses.get(machine), moment.time);
    if (status === undefined || isLeading(status)) return [];
    const missing = findMissing(moment, machine, status.quorum);
    if (missing) return [{ reason: "standby-quorum", machines: missing }];
    return [{ reason: getObstacle(status) ?? "unexplained", ...nameReplicas(moment, status) }];
  });
  for (const name of followerReasons) {
    const found = reasons.find(({ reason }) => reason === name);
    if (found) return found;
  }
  return unexplained;
}
