/**
 * The keys that a scenario and its parts may have. The compiler checks that none is missing where
 * `readScenario` uses them.
 */

import { scheduleKeys } from "../../properties/generators/schedule-keys.ts";
import { clientSettings } from "../../sim/client/settings.ts";
import { rateStepKeys } from "../../sim/client/workload/arrivals.ts";
import { workloadKeys } from "../../sim/client/workload/workload.ts";
import { faultKinds } from "../../sim/faults/kinds.ts";
import { acceptKeys, timeRule } from "../../sim/parts/settings/options.ts";

const topologyKeys = {
  transport: true,
  warmStart: true,
  timerPhases: true,
  membership: true,
  regionRouting: true,
  drains: false,
  placement: true,
  probePlacement: false,
  withinZone: timeRule,
  acrossZones: timeRule,
  pairs: timeRule,
  bandwidth: true,
  regions: true,
  zones: { name: true, machines: true, clients: true },
} as const;

export const clientKeys = {
  ...acceptKeys(clientSettings),
  retryOnUnknownOutcome: true,
  batchAttempts: true,
  transactionAttempts: true,
  adaptiveRetryMode: true,
  connectionTimeout: timeRule,
  connectionAcquisitionTimeout: timeRule,
  sdk: true,
} as const;

const faultKeys = new Map<unknown, object>(
  Object.values(faultKinds).map(({ kind, fields }) => [
    kind,
    { kind: true, disabled: true, ...acceptKeys(fields) },
  ]),
);

/** An unknown kind is reported when the run is assembled. */
const selectFaultKeys = ({ kind }: Readonly<Record<string, unknown>>) => faultKeys.get(kind);

const tenantKeys = {
  name: true,
  zones: true,
  from: timeRule,
  until: timeRule,
  workload: workloadKeys,
  client: clientKeys,
  rates: rateStepKeys,
  regionName: false,
} as const;

/** A case from a scenario file also says how to set up databases that the file does not list. */
const fileColumnKeys = { forOthers: false };

export const caseKeys = {
  name: true,
  system: true,
  duration: timeRule,
  breaksInvariants: true,
  expect: true,
  faults: selectFaultKeys,
  workload: workloadKeys,
  tenants: tenantKeys,
  client: clientKeys,
  column: {
    ...fileColumnKeys,
    name: true,
    userSettings: false,
    level: { reads: true, writes: true },
  },
  topology: topologyKeys,
  settle: timeRule,
  drain: timeRule,
  readsBackWrites: true,
  table: false,
  lacks: false,
  lateHeals: false,
  isUnderAnotherLoad: false,
  unchecked: false,
  deploymentKeys: false,
  label: true,
  merged: false,
  isShrunk: false,
  guidedFaults: false,
  clientChanges: false,
  modified: false,
} as const;

export const scenarioKeys = {
  name: true,
  topic: true,
  isDemonstration: true,
  question: true,
  comparedQuestion: true,
  answer: true,
  source: true,
  claims: true,
  figures: true,
  priorities: true,
  duration: timeRule,
  settle: timeRule,
  finalReads: timeRule,
  drain: timeRule,
  readsBackWrites: true,
  appliedPaths: false,
  generate: true,
  lead: { picture: true, cases: true, metrics: true, labels: true },
  topology: topologyKeys,
  workload: workloadKeys,
  tenants: tenantKeys,
  client: clientKeys,
  faults: selectFaultKeys,
  randomFaults: { ...scheduleKeys, triggered: true, messageFaults: true, isRate: false },
  seeds: { first: true, count: true },
  cases: caseKeys,
  compared: caseKeys,
  file: false,
  omitted: false,
  faultPeers: false,
  guidedFaults: false,
  hasQuickRestarts: false,
  eventBudget: false,
  drawBudget: false,
  hasEarlyFinalReads: false,
  endsAfterFinalReads: false,
  keepsIdenticalCases: false,
  extension: false,
  draws: false,
} as const;

const descriptionKeys = [
  "systems",
  "table",
  "settings",
  "expect",
  "phases",
  "ending",
  "seed",
  "vary",
];

/** @throws RangeError for a key or value of a scenario file, which a spread easily mixes in */
export function rejectDescriptionKeys(scenario: object): void {
  const given: Readonly<Record<string, unknown>> = { ...scenario };
  const { faults, workload, seeds } = given;
  const key =
    descriptionKeys.find((each) => given[each] !== undefined) ??
    (Array.isArray(faults) && faults.some((each) => each?.at && !each.kind)
      ? "faults"
      : undefined) ??
    (Object(workload).rate === undefined ? undefined : "workload") ??
    (seeds === undefined || typeof seeds === "object" ? undefined : "seeds");
  if (key === undefined) return;
  const inDescription = given.topic
    ? `change it in a copy from "quorate new scenario --from ${given.name}"`
    : `write buildScenario({ ...description, ${key} })`;
  const advice = [alternatives[key], inDescription].filter(Boolean).join(", or ");
  throw new RangeError(
    `a scenario in code cannot read "${key}" as a scenario file has it: ${advice}`,
  );
}

const alternatives: Readonly<Record<string, string>> = {
  expect: "give each case its expect",
  faults: "use functions such as crash()",
  settings: "pass the option settings",
  seed: "pass the option seed or seeds",
  seeds: "pass the option seeds",
};
