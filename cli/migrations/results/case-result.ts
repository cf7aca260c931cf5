/** Converts the checks, facts and faults of one case. */

import type { CaseFacts } from "../../../properties/results/case-facts.ts";
import { toStandardCheck } from "../../../properties/results/check-aliases.ts";
import type { OutageCause, OutageFacts } from "../../../properties/results/incident.ts";
import { toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import type {
  FaultBand,
  MeasuredCase,
  PropertyResult,
} from "../../../properties/results/run-result.ts";
import {
  convertEach,
  convertFields,
  renameCheck,
  renameEvidence,
  renameMetrics,
  renameSettings,
} from "./names.ts";
import { addStoredDescription } from "./stored-checks.ts";
import { estimateFacts } from "./stored-facts.ts";

export function migrateCase<Case extends MeasuredCase>(
  stored: Case,
  scenario: string,
  system: string,
): Case {
  const result = convertFields<MeasuredCase>(stored, {
    measures: renameMetrics,
    properties: convertEach((check) => migrateCheck(check, scenario)),
    evidence: renameEvidence(scenario),
    facts: migrateFacts,
    faults: migrateFaults,
    settings: (settings) => renameSettings(system, settings),
  }) as Case;
  // Releases before 0.3.0 stored no facts, and neither did the results of a search.
  return { ...result, facts: result.facts ?? estimateFacts(result) };
}

export const migrateCheck = <Check extends PropertyResult>(check: Check, scenario: string): Check =>
  convertFields<PropertyResult>(addStoredDescription(renameCheck(scenario)(check)), {
    metric: toStandardMetric,
    compared: (compared) =>
      convertFields(compared, { metric: toStandardMetric, ratioOf: toStandardMetric }),
  }) as Check;

/** Before 0.3.0, a fault had only its kind and its target. */
export const migrateFaults = convertEach((fault: FaultBand): FaultBand => {
  const { name, about } = fault;
  const { summary = `${name} ${about}`.trim(), label = name, family = "other" } = fault;
  return { ...fault, summary, label, family };
});

export const migrateFacts = (facts: CaseFacts): CaseFacts =>
  convertFields(facts, {
    outage: addCauses,
    minorityOutage: addCauses,
    localOutage: addCauses,
    readOutage: addCauses,
    incidents: convertEach((incident) =>
      convertFields(incident, {
        outage: addCauses,
        scope: (scope) => convertFields(scope, { check: toStandardCheck }),
      }),
    ),
  });

/** Before 0.7.0, a failover had only the lengths of its phases, which follow one another. */
function addCauses<Outage extends OutageFacts>(outage: Outage): Outage {
  const { phases } = outage;
  if (outage.causes !== undefined || phases === undefined) return outage;
  const { leaderless = 0, withoutMajority = 0, replication = 0 } = phases;
  const parts: (readonly [Pick<OutageCause, "reason" | "activity">, number])[] = [
    [{ reason: "detection" }, phases.detection - leaderless],
    [{ reason: "leaderless" }, leaderless],
    [{ reason: "no-majority" }, withoutMajority],
    [{ reason: "election" }, phases.election],
    [{ reason: "takeover", activity: phases.takeoverActivity }, phases.takeover],
    [{ reason: "replication" }, replication],
    [{ reason: phases.areClientsIsolated ? "client-isolation" : "retries" }, phases.retries],
  ];
  const causes: OutageCause[] = [];
  for (const [reason, length] of parts) {
    const from = causes.at(-1)?.until ?? outage.from;
    if (length > 0) causes.push({ ...reason, from, until: from + length });
  }
  return { ...outage, causes };
}
