import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { proxy } from "../../../sim/systems/relational/proxy.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import type { ServerSetup } from "../../../sim/systems/relational/state.ts";
import { keepRecentClockFaults } from "../../checks/exemptions/clock-exemptions.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { withEstimatedDeadlines } from "../../contracts/estimated-deadlines.ts";
import { groupByRole } from "../../contracts/fault-target-checks.ts";
import type { SystemChecks } from "../../contracts/system-checks.ts";
import { describeRelationalCopies } from "./copies.ts";
import { readFinalState, recordJobCommits } from "./final-state.ts";
import {
  asynchronousReason,
  explainClockError,
  relationalGuarantees,
  relationalTiming,
} from "./guarantees.ts";
import { relationalCommitsMeetDurabilityLevel } from "./invariants/relational-commits-meet-durability-level.ts";
import { relationalIndexesNeverLag } from "./invariants/relational-indexes-never-lag.ts";
import { relationalLeaderLockIsHonored } from "./invariants/relational-leader-lock-is-honored.ts";
import { relationalLockWaitsEnd } from "./invariants/relational-lock-waits-end.ts";
import { relationalOldPrimariesAreFenced } from "./invariants/relational-old-primaries-are-fenced.ts";
import { relationalOnePrimaryPerTimeline } from "./invariants/relational-one-primary-per-timeline.ts";
import { relationalPromotionsAreSafe } from "./invariants/relational-promotions-are-safe.ts";
import { relationalResponsesMatchLog } from "./invariants/relational-responses-match-log.ts";
import { relationalStandbysReportTruthfully } from "./invariants/relational-standbys-report-truthfully.ts";
import { relationalSynchronousCommitsSurvive } from "./invariants/relational-synchronous-commits-survive.ts";
import { recordRelational } from "./metrics.ts";
import { recordReplicaLag } from "./replica-lag.ts";
import * as pictures from "./visualization.ts";

export const relationalChecks: SystemChecks = withEstimatedDeadlines({
  getTitle: ({ engine }) => (engine === "mysql" ? "MySQL" : "PostgreSQL"),
  describeLevels({ engine, synchronousCommit, synchronousStandbys, standbyReads }, requested) {
    const commits = requested.writes.map((level = synchronousCommit!) => level);
    const synchronous = engine === "mysql" ? "semisynchronous" : "synchronous";
    return {
      replication: commits.map((level) =>
        synchronousStandbys === "0" || level === "off" || level === "local"
          ? "asynchronous"
          : synchronous,
      ),
      commits: commits.flatMap((level) =>
        level === "on" || level === "local" ? [] : level === "off" ? "unflushed" : level,
      ),
      reads: standbyReads === "on" && requested.reads.includes("eventual") ? ["standby"] : [],
    };
  },
  listAssumedDefaults: ({ engine }, hasFaults) =>
    hasFaults
      ? [engine === "mysql" ? "a failover manager like Patroni" : "failover by Patroni"]
      : [],
  suggestLevel: ({ settings }) =>
    settings.engine === "mysql" ? undefined : { reason: asynchronousReason, level: "postgres:on" },
  invariants: [
    relationalCommitsMeetDurabilityLevel,
    relationalSynchronousCommitsSurvive,
    relationalOnePrimaryPerTimeline,
    relationalOldPrimariesAreFenced,
    relationalIndexesNeverLag,
    relationalPromotionsAreSafe,
    relationalStandbysReportTruthfully,
    relationalResponsesMatchLog,
    relationalLockWaitsEnd,
    relationalLeaderLockIsHonored,
  ],
  invariantExemptions: [
    {
      // PostgreSQL manual, "Reliability": a commit is only as durable as the disk's flush.
      invariants: ["relational-synchronous-commits-survive"],
      exemption: explainLyingDisk,
    },
    // The lock service, like etcd, knows after a restart only what its log has kept.
    { invariants: ["relational-leader-lock-is-honored"], exemption: explainLyingDisk },
    {
      // A primary fences itself by its own clock.
      invariants: ["relational-old-primaries-are-fenced", "relational-promotions-are-safe"],
      exemption: (run, failedAt) =>
        explainClockError(
          keepRecentClockFaults(run, parseDuration(run.settings.leaderLockTtl!)!, failedAt),
        ),
    },
  ],
  guarantees: relationalGuarantees,
  // Without standby reads, the primary serves every read in the same way.
  explainWeakRead(level, { standbyReads, synchronousCommit }) {
    if (level !== "eventual" || standbyReads !== "on") return undefined;
    return synchronousCommit === "remote_apply"
      ? "the servers make a commit visible at different times, which a slow link to one standby can show"
      : "a read on a standby can be stale at these settings";
  },
  readFinalState,
  timing: relationalTiming,
  recorders: (loadEnds, permanent) => [
    recordRelational(permanent),
    recordJobCommits(),
    recordReplicaLag(loadEnds, permanent),
  ],
  copies: describeRelationalCopies,
  headline: { marks: { "out-of-transaction-numbers": "out of transaction IDs" } },
  faultTargets: {
    groups: {
      proxies: {
        ...groupByRole("proxy", proxy),
        suggestedFor: ["haproxy", "pgbouncer", "routers"],
      },
      "lock-servers": {
        noun: "dedicated lock server",
        suggestedFor: ["etcd", "consul", "zookeeper", "dcs"],
        has: ({ role, setup, address }) =>
          role === server &&
          (setup as ServerSetup).servers.some(
            (serverSpec) => serverSpec.isLockServer && serverSpec.address === address,
          ),
      },
    },
    colocatesIndexes: true,
  },
  ...pictures,
});
