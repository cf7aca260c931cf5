import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { clientDriver } from "../../../sim/systems/mongodb/driver/client-driver.ts";
import {
  type ClusterMap,
  mapDocumentName,
} from "../../../sim/systems/mongodb/sharding/cluster-map.ts";
import { router } from "../../../sim/systems/mongodb/sharding/router.ts";
import {
  keepRecentClockFaults,
  maxClockDivergence,
} from "../../checks/exemptions/clock-exemptions.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { withEstimatedDeadlines } from "../../contracts/estimated-deadlines.ts";
import { groupByRole } from "../../contracts/fault-target-checks.ts";
import type { InvariantExemption } from "../../contracts/guarantee.ts";
import { explainWeakLevel } from "../../contracts/read-checks.ts";
import { resolveReadLevel } from "../../contracts/setup-checks.ts";
import type { SystemChecks } from "../../contracts/system-checks.ts";
import {
  describeMongodbCopies,
  findPrimaries,
  groupReplicaSets,
  locateDocuments,
} from "./copies.ts";
import { mongodbGuarantees } from "./guarantees.ts";
import { mongodbCommitPointIsSafe } from "./invariants/mongodb-commit-point-is-safe.ts";
import { mongodbDocumentsMatchOplog } from "./invariants/mongodb-documents-match-oplog.ts";
import { mongodbIsolatedPrimariesStepDown } from "./invariants/mongodb-isolated-primaries-step-down.ts";
import { mongodbMajorityWritesSurvive } from "./invariants/mongodb-majority-writes-survive.ts";
import { mongodbMigrationsAreComplete } from "./invariants/mongodb-migrations-are-complete.ts";
import { mongodbMigrationsUseCommittedData } from "./invariants/mongodb-migrations-use-committed-data.ts";
import { mongodbOnePrimaryPerTerm } from "./invariants/mongodb-one-primary-per-term.ts";
import { mongodbPriority0NeverLeads } from "./invariants/mongodb-priority-0-never-leads.ts";
import { mongodbResponsesMatchOplog } from "./invariants/mongodb-responses-match-oplog.ts";
import { mongodbSessionsAreCausal } from "./invariants/mongodb-sessions-are-causal.ts";
import { mongodbTransactionsExpire } from "./invariants/mongodb-transactions-expire.ts";
import { mongodbVotesAreBinding } from "./invariants/mongodb-votes-are-binding.ts";
import { mongodbWritesApplyOnce } from "./invariants/mongodb-writes-apply-once.ts";
import { mongodbWritesMeetWriteConcern } from "./invariants/mongodb-writes-meet-write-concern.ts";
import { recordMongodb } from "./metrics.ts";
import { recordReplicaLag } from "./replica-lag.ts";
import { mongodbTiming } from "./timing.ts";
import * as pictures from "./visualization.ts";

/**
 * Reads each document from the primary of the replica set that owns it. Orphaned copies on other
 * shards do not count.
 */
const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world }) => {
  const primaries = findPrimaries(world);
  const sets = groupReplicaSets(world);
  const isSharded = sets.has("config");
  const salt = sets.get("config")?.[0]?.state.setup.config.keySalt;
  const map = primaries.get("config")?.documents.get(mapDocumentName)?.at(-1)?.value;
  const chunks = map === undefined ? [] : (JSON.parse(String(map)) as ClusterMap).chunks;
  return {
    read(item) {
      const token = isSharded ? itemKey(item.key, item.sort, salt) : "";
      const owner = isSharded ? chunks.findLast(({ from }) => from <= token)?.shard : "";
      const documents = owner === undefined ? undefined : primaries.get(owner)?.documents;
      return documents === undefined ? [] : [documents.get(itemName(item))?.at(-1)?.value];
    },
  };
};

/**
 * A primary measures the election timeout on its own clock. The invariant allows half a timeout for
 * the primary to notice.
 */
const explainSlowClock: InvariantExemption["exemption"] = (run, failedAt) => {
  const timeout = parseDuration(run.settings.electionTimeout!)!;
  const slowdowns = keepRecentClockFaults(run, 2 * timeout, failedAt).faults.filter((fault) =>
    fault.kind === "clock-drift"
      ? fault.partsPerMillion < 0
      : fault.kind !== "clock-jump" || fault.by < 0,
  );
  return maxClockDivergence(slowdowns, 2 * timeout) > timeout / 2
    ? "a clock fell behind by more than half of electionTimeout, which delays a primary's step-down"
    : undefined;
};

export const mongodbChecks: SystemChecks = withEstimatedDeadlines({
  getTitle: () => "MongoDB",
  describeLevels: (settings, { reads, writes }) => ({
    writes: writes.map((level = settings.writeConcern!) => level),
    reads: reads.map((level) => resolveReadLevel(level, settings)),
  }),
  suggestLevel: ({ settings }) =>
    settings.readPreference === "primary"
      ? { reason: explainWeakLevel("eventual", settings), level: "mongodb:majority+linearizable" }
      : undefined,
  invariants: [
    mongodbWritesMeetWriteConcern,
    mongodbMajorityWritesSurvive,
    mongodbOnePrimaryPerTerm,
    mongodbPriority0NeverLeads,
    mongodbIsolatedPrimariesStepDown,
    mongodbVotesAreBinding,
    mongodbCommitPointIsSafe,
    mongodbDocumentsMatchOplog,
    mongodbResponsesMatchOplog,
    mongodbWritesApplyOnce,
    mongodbSessionsAreCausal,
    mongodbMigrationsUseCommittedData,
    mongodbTransactionsExpire,
    mongodbMigrationsAreComplete,
  ],
  invariantExemptions: [
    {
      // Elections and the commit point assume that journaled entries and stored votes survive a crash.
      // Otherwise, two primaries can write different entries with the same optime.
      invariants: [
        "mongodb-documents-match-oplog",
        "mongodb-commit-point-is-safe",
        "mongodb-majority-writes-survive",
        "mongodb-votes-are-binding",
        "mongodb-one-primary-per-term",
        "mongodb-responses-match-oplog",
        "mongodb-writes-apply-once",
      ],
      exemption: explainLyingDisk,
    },
    { invariants: ["mongodb-isolated-primaries-step-down"], exemption: explainSlowClock },
  ],
  guarantees: mongodbGuarantees,
  explainWeakRead: (level, settings) =>
    settings.readPreference === "primary"
      ? explainWeakLevel(level, settings)
      : `a read with readPreference=${settings.readPreference} can be stale`,
  readFinalState,
  explainWeakFinalReads: ({ settings }) =>
    settings.strongReadLevel !== "linearizable" && settings.readPreference !== "primary"
      ? "a secondary may serve the final reads"
      : undefined,
  timing: mongodbTiming,
  recorders: (loadEnds, permanent) => [recordMongodb(), recordReplicaLag(loadEnds, permanent)],
  copies: describeMongodbCopies,
  locateItems: locateDocuments,
  headline: {
    marks: { "range-moved": "range migrated" },
  },
  faultTargets: {
    groups: {
      drivers: groupByRole("driver", clientDriver),
      routers: { ...groupByRole("mongos router", router), suggestedFor: ["mongos"] },
    },
    colocatesIndexes: true,
  },
  ...pictures,
});
