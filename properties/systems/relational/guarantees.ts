/**
 * The relational database's guarantees to clients. An `exemption` returns the reason why its
 * guarantee does not apply to a run, or undefined if it applies.
 */

import { isWrite, type Operation } from "../../../sim/client/history.ts";
import { getFaultEnd } from "../../../sim/faults/schedule.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { recordsBetween } from "../../../sim/parts/replication/replicated-log.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { dropEarlierDiskFaults, exemptEachItem } from "../../checks/exemptions/item-exemptions.ts";
import { acknowledgedWritesSurvive } from "../../checks/histories/acknowledged-writes-survive.ts";
import { linearizable, linearizableGivenLog } from "../../checks/histories/linearizable.ts";
import { recoversAfterHealing } from "../../checks/histories/recovers-after-healing.ts";
import { transactionsSerializable } from "../../checks/histories/transactions-serializable.ts";
import type { LoggedWrite } from "../../checks/linearizability/logged-order.ts";
import {
  type Guarantee,
  getHealingTime,
  type RunConditions,
  type SettingValues,
} from "../../contracts/guarantee.ts";
import type { World } from "../../contracts/property.ts";
import type { Timing } from "../../contracts/timing.ts";
import { onRewrittenHistory } from "../../history-analysis/history-rewrite.ts";
import { relationalIndexesMatchTables } from "./finals/relational-indexes-match-tables.ts";
import { relationalServersConverge } from "./finals/relational-servers-converge.ts";
import { relationalTransactionsEnd } from "./finals/relational-transactions-end.ts";
import { toWalPosition } from "./log-positions.ts";
import { relationalProgress } from "./progress.ts";
import { explainNoRecovery } from "./recovery-exemptions.ts";

export function relationalTiming(settings: SettingValues): Timing {
  const getDuration = (name: string): Duration => parseDuration(settings[name]!)!;
  // The standbys wake when the lock expires, and wait up to a tenth of it for the former primary.
  const election = Math.max(
    getDuration("leaderLockRenewalInterval"),
    getDuration("leaderLockTtl") / 5,
  );
  const failover = Math.ceil(getDuration("leaderLockTtl") + election) as Duration;
  const replay =
    getDuration("applyDelay") +
    Math.min(getDuration("scanDuration"), getDuration("maxStandbyDelay"));
  const rejoin = getDuration("crashRecoveryDuration") + getDuration("reconnectInterval");
  return {
    failover,
    // The extra two seconds are for a server that released the lock and waits for another to take
    // it.
    recovery: (2 * failover +
      2 * getDuration("healthCheckInterval") +
      replay +
      rejoin +
      seconds(2)) as Duration,
    rebuild: (2 * failover) as Duration,
    // Stay within the leader lock's margin of 5%: jumps of 2% and a drift of 1% (10,000 ppm).
    clockStep: Math.floor(getDuration("leaderLockTtl") / 50) as Duration,
    clockDrift: 10_000,
  };
}

/**
 * Rewrites a history so that all writes, and all reads on the primary except dirty reads, count as
 * strong. The exemptions decide separately whether commits were safe. SQL has no idempotency
 * tokens, so each attempt is a transaction of its own.
 */
const asPrimaryHistory = (operations: readonly Operation[]): readonly Operation[] =>
  operations.map(({ token: _, ...operation }) => {
    if (operation.consistency === "eventual") return operation;
    const isDirty = operation.consistency === "read-uncommitted" && operation.parts !== undefined;
    if (isDirty) operation.parts = operation.parts!.filter(({ kind }) => kind !== "get");
    operation.promised = "linearizable";
    return operation;
  });

/**
 * Drops standalone multi-row reads from a history with interactive transactions. Such a read runs
 * at READ COMMITTED, so it can see the read-only anomaly.
 */
function withoutAutocommitSnapshots(operations: readonly Operation[]): readonly Operation[] {
  const isInteractive = operations.some(({ kind }) => kind === "transaction");
  return asPrimaryHistory(
    operations.filter(({ kind }) => !isInteractive || kind !== "transact-get"),
  );
}

const commitScope =
  "synchronous commits (on or remote_apply) under any fault except a disk that loses flushed writes or, without strict mode, the loss of the disk of a primary that has no synchronous standby; other commits until a failover";
const healingScope =
  "any fault, unless lost disks or replication lag leave no server that may be promoted";

export const relationalGuarantees: readonly Guarantee[] = [
  {
    kind: "linearizability",
    property: onRewrittenHistory(linearizable, asPrimaryHistory),
    withHints: ({ world }) =>
      onRewrittenHistory(linearizableGivenLog(readFinalLog(world)), asPrimaryHistory),
    scope: `Applies to reads on the primary, with fencing and a clock error below 5% of leaderLockTtl. It covers ${commitScope}.`,
    exemption: (run) => explainJobs(run) ?? explainLostCommits(run) ?? explainStaleReads(run),
    caveat: (run) => explainWeakCommits(run) ?? explainUnsafeReads(run),
    covers: ["strong-reads-are-monotonic", "queries-are-correct", "scans-are-complete"],
  },
  {
    kind: "isolation",
    property: onRewrittenHistory(transactionsSerializable, withoutAutocommitSnapshots),
    scope:
      "Applies to serializable transactions, and across failovers under the same conditions as linearizability. Every isolation level is always checked on each primary.",
    isRelevant: ({ history }) => history.operations.some(({ parts }) => parts !== undefined),
    exemption: (run) =>
      explainWeakIsolation(run) ??
      explainJobs(run) ??
      explainLostCommits(run) ??
      explainStaleReads(run),
    caveat: (run) => explainWeakCommits(run) ?? explainUnsafeReads(run),
  },
  {
    kind: "durability",
    property: acknowledgedWritesSurvive,
    scope: commitScope,
    exemption: exemptEachItem((run, lost) => {
      const recent = dropEarlierDiskFaults(run, lost);
      return explainLostCommits(recent) ?? explainNoRecovery(recent);
    }),
    caveat: explainWeakCommits,
    covers: ["no-lost-updates"],
  },
  {
    kind: "consistency",
    property: relationalIndexesMatchTables,
    scope: "Applies to the secondary indexes on every server, under any fault.",
    isRelevant: ({ world }) =>
      world.instancesOf(server).some(({ state }) => state.setup.indexes.length > 0),
  },
  {
    kind: "convergence",
    property: relationalServersConverge,
    scope: healingScope,
    exemption: explainNoRecovery,
    dueAt: (run) => getDueTime(run, run.loadEnds),
  },
  {
    kind: "recovery",
    property: recoversAfterHealing,
    scope: healingScope,
    exemption: explainNoRecovery,
    dueAt: (run) => getDueTime(run, getHealingTime(run)),
  },
  {
    kind: "recovery",
    property: relationalTransactionsEnd,
    scope: healingScope,
    exemption: explainNoRecovery,
    dueAt: (run) => getDueTime(run, run.loadEnds),
  },
  relationalProgress,
];

const getDueTime = (run: RunConditions, from: number): number =>
  from + relationalTiming(run.settings).recovery;

/** True if there was a promotion after the initial one. A restart of the primary is one too. */
const hadFailover = ({ marks }: RunConditions): boolean => (marks.get("promoted") ?? 0) > 1;

/**
 * True if one server began every timeline and kept its disk. A timeline number modulo the server
 * count identifies the server that began it.
 */
function hasOnlyRestartedInPlace({ world, marks, faults }: RunConditions): boolean {
  if (marks.has("rewound") || faults.some(({ kind }) => kind === "wipe")) return false;
  const owners = world
    .instancesOf(server)
    .flatMap(({ state: { wal, setup } }) =>
      wal.starts.map(({ timeline }) => timeline % setup.servers.length),
    );
  return new Set(owners).size === 1;
}

const explainJobs = ({ world }: RunConditions): string | undefined =>
  world.instancesOf(server).some(({ state }) => state.setup.jobs.length > 0)
    ? "the client history does not contain the writes of scheduled jobs"
    : undefined;

const isSingleServer = ({ world }: RunConditions): boolean =>
  world.instancesOf(server).filter(({ state }) => !state.isWitness).length === 1;

export const asynchronousReason = "a failover can lose commits under asynchronous replication";

function explainUnsafeCommits({ settings, history }: RunConditions, needsOnlyOwnDisk: boolean) {
  for (const operation of history.operations) {
    if (!isWrite(operation) && operation.parts === undefined) continue;
    const level = (isWrite(operation) && operation.consistency) || settings.synchronousCommit;
    const isSafe = needsOnlyOwnDisk ? level !== "off" : level === "on" || level === "remote_apply";
    if (!isSafe) return `a failover can lose commits with synchronous_commit = ${level}`;
  }
  if (needsOnlyOwnDisk) return undefined;
  if (settings.synchronousStandbys === "0") return asynchronousReason;
  if (settings.synchronousMode === "off")
    return "with synchronousMode off, a standby that lacks commits can be promoted";
  return undefined;
}

/** Explains how a failover could lose commits, whether or not the run had one. */
function explainWeakCommits(run: RunConditions): string | undefined {
  const { engine, semiSyncTimeout, queryTimeout } = run.settings;
  const reason = explainUnsafeCommits(run, isSingleServer(run));
  if (reason !== undefined || isSingleServer(run)) return reason;
  if (engine === "mysql")
    return `semisynchronous replication falls back to asynchronous after its timeout of ${semiSyncTimeout}`;
  return queryTimeout === "0s" ? undefined : "queryTimeout can cancel a commit's wait for standbys";
}

function explainLostCommits(run: RunConditions): string | undefined {
  const { marks } = run;
  if (!hadFailover(run)) return undefined;
  const needsOnlyOwnDisk = isSingleServer(run) || hasOnlyRestartedInPlace(run);
  const reason = explainUnsafeCommits(run, needsOnlyOwnDisk);
  if (reason !== undefined || needsOnlyOwnDisk) return reason ?? explainLyingDisk(run);
  if (marks.has("semi-sync-off"))
    return "semisynchronous replication timed out, so a failover can lose commits";
  if (marks.has("commit-wait-canceled"))
    return "a client canceled a commit's wait for standbys, so a failover can lose that commit";
  return explainLyingDisk(run);
}

function explainStaleReads(run: RunConditions): string | undefined {
  return hadFailover(run) ? (explainUnsafeReads(run) ?? explainClockError(run)) : undefined;
}

function explainUnsafeReads({ settings }: RunConditions): string | undefined {
  if (settings.fencing === "off")
    return "without fencing, a replaced primary can serve stale reads";
  if (settings.engine === "mysql" && settings.semiSyncWaitPoint === "AFTER_COMMIT")
    return "with AFTER_COMMIT, readers see commits that a failover can lose";
  return undefined;
}

export function explainClockError({
  settings,
  faults,
}: Pick<RunConditions, "settings" | "faults">) {
  const lockDuration = parseDuration(settings.leaderLockTtl!)!;
  // The total clock error that faults can cause during one lock period from `start`.
  const sumClockError = (start: number): number =>
    faults.reduce((sum, fault) => {
      if (fault.from > start + lockDuration || getFaultEnd(fault) < start) return sum;
      if (fault.kind === "clock-drift")
        return sum + (Math.abs(fault.partsPerMillion) * lockDuration) / 1e6;
      return fault.kind === "clock-jump" || fault.kind === "clock-offset"
        ? sum + Math.abs(fault.by)
        : sum;
    }, 0);
  return faults.some((fault) => sumClockError(getFaultEnd(fault)) > lockDuration / 20)
    ? "the clock error exceeds the 5% margin of the leader lock"
    : undefined;
}

function explainWeakIsolation({ history }: RunConditions): string | undefined {
  const weak = history.operations.find(
    ({ kind, consistency }) => kind === "transaction" && consistency !== "serializable",
  );
  return (
    weak && `${weak.consistency ?? "the default isolation level"} does not promise serializability`
  );
}

/** Returns a function that lists a row's writes in the most recent log of any server. */
function readFinalLog(world: World): (key: string) => readonly LoggedWrite[] {
  const [newest = []] = world
    .instancesOf(server)
    .map(({ state: { wal } }) => recordsBetween(wal.log, 1, wal.log.last))
    .filter(({ length }) => length > 0)
    .sort((one, other) => toWalPosition(other.at(-1)!) - toWalPosition(one.at(-1)!));
  const writes = new Map<string, LoggedWrite[]>();
  for (const record of newest) {
    for (const { key, value } of record.changes) {
      if (!writes.has(key)) writes.set(key, []);
      writes.get(key)!.push({ request: record.request, version: toWalPosition(record), value });
    }
  }
  return (key) => writes.get(key) ?? [];
}
