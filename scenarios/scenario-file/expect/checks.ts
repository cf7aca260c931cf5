/** The checks that `holds` and `violated` can name. */

import { splitsRaiseThroughput } from "../../../properties/checks/figures/splits-raise-throughput.ts";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { allRequestsLinearizable } from "../../../properties/checks/histories/all-requests-linearizable.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import {
  causalReads,
  neverBackInTime,
  writesKeepSessionOrder,
} from "../../../properties/checks/histories/never-back-in-time.ts";
import { noLostUpdates } from "../../../properties/checks/histories/no-lost-updates.ts";
import {
  includeQueries,
  noStaleGets,
} from "../../../properties/checks/histories/no-stale-reads.ts";
import { recoversAfterHealing } from "../../../properties/checks/histories/recovers-after-healing.ts";
import { recoversBeforeRepair } from "../../../properties/checks/histories/recovers-before-repair.ts";
import { setAdditionsSurvive } from "../../../properties/checks/histories/set-additions-survive.ts";
import { timedOutWritesAreAbsent } from "../../../properties/checks/histories/timed-out-writes-are-absent.ts";
import { totalBalanceIsConstant } from "../../../properties/checks/histories/total-balance-is-constant.ts";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { transfersApplyOnce } from "../../../properties/checks/histories/transfers-apply-once.ts";
import { unitsAgree } from "../../../properties/checks/histories/units-agree.ts";
import type { Property } from "../../../properties/contracts/property.ts";
import { getSystemChecks } from "../../../properties/contracts/system-checks.ts";
import {
  mergeRegionalReplicas,
  onRewrittenHistory,
} from "../../../properties/history-analysis/history-rewrite.ts";
import type { System } from "../../../sim/kernel/system.ts";

/** The checks that apply to any system, whether or not it guarantees them. */
const commonChecks: readonly Property[] = [
  acknowledgedWritesSurvive,
  includeQueries(onRewrittenHistory(noStaleGets, mergeRegionalReplicas)),
  noLostUpdates,
  onRewrittenHistory(transactionsSerializable, mergeRegionalReplicas),
  recoversAfterHealing,
  recoversBeforeRepair,
  allServed,
];

/** The checks that no system guarantees under these names, or that need a particular workload. */
const optionalChecks: readonly Property[] = [
  ...(["strong", "eventual", "index"] as const).map(neverBackInTime),
  ...(["strong", "eventual"] as const).map(causalReads),
  writesKeepSessionOrder,
  timedOutWritesAreAbsent,
  setAdditionsSurvive,
  totalBalanceIsConstant,
  transfersApplyOnce,
  unitsAgree,
  splitsRaiseThroughput,
];

/** Returns the system's checks by their standard names. */
export function listChecks(system: System): ReadonlyMap<string, Property> {
  const {
    guarantees = [],
    invariants,
    optional = [],
    hidesCounterValues,
  } = getSystemChecks(system);
  const checks = new Map<string, Property>([["strong-reads-linearizable", linearizable]]);
  for (const check of [
    {
      ...allRequestsLinearizable(hidesCounterValues),
      statement:
        "All reads and writes of a key, at any consistency level, appear to take effect one at a time, each between its request and its response.",
    },
    ...commonChecks,
    ...guarantees.map(({ property }) => property),
    ...invariants,
    ...optional,
    ...optionalChecks,
  ])
    if (!checks.has(check.name)) checks.set(check.name, check);
  return checks;
}
