/** Dynamo's guarantees for a whole run. It offers neither linearizability nor isolation. */

import { getIncrementWeight } from "../../../sim/client/workload/mix.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import { exemptEachItem, toItemLoss } from "../../checks/exemptions/item-exemptions.ts";
import { acknowledgedWritesSurvive } from "../../checks/histories/acknowledged-writes-survive.ts";
import { noStaleGets } from "../../checks/histories/no-stale-reads.ts";
import { recoversAfterHealing } from "../../checks/histories/recovers-after-healing.ts";
import { setAdditionsSurvive } from "../../checks/histories/set-additions-survive.ts";
import { type Guarantee, getHealingTime } from "../../contracts/guarantee.ts";
import { defineHistoryCheck } from "../../contracts/property.ts";
import { findCartAdditions } from "../../history-analysis/cart-changes.ts";
import {
  explainDivergence,
  explainLoss,
  explainLostSiblings,
  explainStaleReads,
  explainWeakWrites,
  getConvergenceDueTime,
  getRecoveryDueTime,
} from "./exemptions.ts";
import { dynamoMachinesRecover } from "./finals/dynamo-machines-recover.ts";
import { dynamoReplicasConverge } from "./finals/dynamo-replicas-converge.ts";
import { dynamoRingMembershipConverges } from "./finals/dynamo-ring-membership-converges.ts";
import { dynamoProgress } from "./progress.ts";
import { dynamoTiming } from "./timing.ts";

/** Concurrent writes have no order in Dynamo, so a read that returns any of them is fresh. */
const quorumReadsAreFresh = defineHistoryCheck({
  ...noStaleGets,
  name: "dynamo-quorum-reads-are-fresh",
  label: "quorum reads are fresh",
  statement:
    "A read returns the latest acknowledged write, or a write that is concurrent with it or later.",
  source: "DeCandia et al., SOSP 2007, §4.5 (R + W > N)",
});

/** The check of sets needs each client to send one request at a time. */
const onlyAddsToSets = (workload: Workload): boolean =>
  !isRecorded(workload) &&
  workload.arrivals.kind === "closed" &&
  workload.arrivals.perClient === 1 &&
  (workload.mix.addToSet ?? 0) > 0 &&
  workload.mix.put + workload.mix.delete + getIncrementWeight(workload.mix) === 0;

export const dynamoGuarantees: readonly Guarantee[] = [
  {
    kind: "durability",
    property: acknowledgedWritesSurvive,
    scope:
      "Holds under all faults that leave a copy, if R + W > N or the replicas have converged. A concurrent value outlives a delete, and last-writer-wins reorders writes within the clock skew.",
    exemption: exemptEachItem(explainLoss),
    caveat: explainWeakWrites,
  },
  {
    kind: "durability",
    property: setAdditionsSurvive,
    scope:
      "Applies to sets that clients merge, with dottedVersionVectors. Holds under all faults that leave a copy.",
    isRelevant: ({ workloads }) => workloads.every(onlyAddsToSets),
    exemption: exemptEachItem(explainLostSiblings, (history) =>
      findCartAdditions(history).lost.map(({ write }) => toItemLoss(write, false)),
    ),
  },
  {
    kind: "consistency",
    property: quorumReadsAreFresh,
    scope:
      "Holds if R + W > N on an unchanged ring, with strict quorums or no unreachable machine. Each lost disk reduces W by one.",
    exemption: explainStaleReads,
    covers: ["no-stale-reads", "set-removals-survive"],
  },
  {
    kind: "convergence",
    property: dynamoReplicasConverge,
    scope:
      "Holds for any R and W. With anti-entropy, it holds under all faults except disks that lose flushed writes.",
    exemption: explainDivergence,
    dueAt: getConvergenceDueTime,
    precedesFinalReads: true,
  },
  {
    kind: "convergence",
    property: dynamoRingMembershipConverges,
    scope: "Applies when machines join the ring, and holds under all faults.",
    isRelevant: ({ marks }) => marks.has("ring-joined"),
    dueAt: getRecoveryDueTime,
    precedesFinalReads: true,
  },
  {
    kind: "recovery",
    property: dynamoMachinesRecover,
    scope: "Holds for any R and W, under all faults.",
    dueAt: getRecoveryDueTime,
    precedesFinalReads: true,
  },
  {
    kind: "recovery",
    property: recoversAfterHealing,
    scope: "Holds for any R and W, under all faults.",
    dueAt: (run) => getHealingTime(run) + dynamoTiming(run.settings).recovery,
  },
  dynamoProgress,
];
