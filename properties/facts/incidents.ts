/** Lists the incidents of a case, from the same findings as its other facts. */

import type { History, Operation } from "../../sim/client/history.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { assessDurability } from "../history-analysis/durability.ts";
import { usesRegion } from "../history-analysis/global-item-name.ts";
import { overlaps, type Period, spanPeriods } from "../history-analysis/periods.ts";
import type { ScopedOutage } from "../metrics/outages.ts";
import type { CaseFacts, Loss } from "../results/case-facts.ts";
import type {
  Incident,
  IncidentEvidence,
  LossKind,
  ReplacedWrite,
  StaleRequest,
} from "../results/incident.ts";
import type { LagTimeline } from "../results/lag-distribution.ts";
import type { CaseResult } from "../results/run-result.ts";
import type { LagFacts } from "../results/table-facts.ts";
import {
  type AffectedRequest,
  draftIncident,
  draftPeriods,
  type IncidentDraft,
  type IncidentSubject,
  maxPeriods,
  relateToFaults,
} from "./incident-periods.ts";
import { isCountedAsLoss } from "./losses.ts";
import { getNotableLag, listNotableLags } from "./notable-lags.ts";
import { listServiceIncidents } from "./service-incidents.ts";
import { freshnessChecks, staleCauses } from "./staleness.ts";
import {
  describeViolation,
  hasFailedUnexpectedly,
  hasInjectedBug,
  isLimit,
  listViolatedChecks,
} from "./violated-checks.ts";

interface IncidentInputs extends IncidentEvidence {
  readonly history: History;
  readonly result: CaseResult & { readonly facts: CaseFacts };
  readonly outages: readonly ScopedOutage[];
  readonly stale: readonly StaleRequest[];
  /** Explains the stale gets whose missed write was not rolled back. */
  readonly staleCause: string | undefined;
  /** A rerun needs this, because a lag can be notable only during a fault. */
  readonly listsEveryLag: boolean;
  findTimeline(lag: LagFacts): LagTimeline | undefined;
}

const maxExamples = 5;

export function findIncidents(inputs: IncidentInputs) {
  const { history, result, outages, limits, stale } = inputs;
  const { facts, faults } = result;
  const lost = facts.writes.losses.map(({ kind }) => listLostWrites(kind, inputs));
  const drafts = [
    ...facts.writes.losses.flatMap((loss, index) => draftLosses(loss, lost[index]!, inputs)),
    ...draftViolations(inputs),
    ...listServiceIncidents(history, facts, faults, outages, limits),
    ...(inputs.listsEveryLag ? (facts.lags ?? []) : listNotableLags(facts)).flatMap((lag) =>
      draftLags(lag, inputs),
    ),
    ...draftStaleReads(inputs),
  ].sort((one, other) => one.from - other.from);
  const numbers = new Map<string, number>();
  const incidents = drafts.map(({ requests, ...draft }): Incident => {
    numbers.set(draft.kind, (numbers.get(draft.kind) ?? 0) + 1);
    const step = Math.ceil(requests.length / maxExamples);
    const examples = [...new Set(requests.filter((_, index) => index % step === 0))];
    return relateToFaults(
      { id: `${draft.kind}-${numbers.get(draft.kind)}`, ...draft, examples },
      faults,
    );
  });
  const toRecord = (pairs: (number | undefined)[][]): Record<number, number> =>
    Object.fromEntries(pairs.filter(([, write]) => write !== undefined));
  /** Only a report needs these. */
  const listRequests = () => ({
    incidentRequests: Object.fromEntries(incidents.map(({ id }, at) => [id, drafts[at]!.requests])),
    relatedWrites: {
      missed: toRecord(stale.map(({ request, missed }) => [request, missed])),
      replacedBy: toRecord(lost.flat().map(({ request, replacedBy }) => [request, replacedBy])),
    },
  });
  return { incidents, listRequests };
}

function listLostWrites(kind: LossKind, inputs: IncidentInputs): readonly ReplacedWrite[] {
  const { lost, unreadWrites } = assessDurability(inputs.history);
  if (kind === "unread") return unreadWrites;
  if (kind === "conflicts" && inputs.losses?.conflicts) {
    const conditional = lost.filter(({ loss }) => loss === "conditional-conflicts");
    const counted = new Set<number>(conditional.map(({ request }) => request));
    return inputs.losses.conflicts.filter(({ request }) => !counted.has(request));
  }
  const kinds = kind === "rolled-back" ? [kind, "missing"] : [kind];
  return (
    inputs.losses?.[kind] ?? lost.filter((each) => kinds.includes(each.loss) && !each.isCounter)
  );
}

function selectAttempts({ operations }: History, test: (attempt: Operation) => boolean) {
  const selected: AffectedRequest[] = [];
  for (const attempt of operations) {
    const { request, invoked: from, completed: until = from } = attempt;
    if (test(attempt)) selected.push({ request, from, until });
  }
  return selected;
}

/** A transaction that lost several items is listed once for each. */
function locateRequests(history: History, ids: readonly number[]): AffectedRequest[] {
  const wanted = new Set(ids);
  const found = ids.length === 0 ? [] : selectAttempts(history, (each) => wanted.has(each.request));
  const byId = new Map(found.map((each) => [each.request, each]));
  return ids.flatMap((id) => byId.get(id) ?? []);
}

/** Without its requests, an incident can have happened at any time of the workload. */
const draftUnidentified = (
  subject: IncidentSubject,
  count: number,
  known: readonly AffectedRequest[],
  { scopes }: History,
): IncidentDraft => ({
  ...draftIncident(
    subject,
    known,
    [],
    spanPeriods([{ from: 0, until: scopes?.loadEnds ?? 0 }, ...known]),
  ),
  count,
  isUnidentified: true,
});

function draftLosses(
  { kind, count, cause: mechanism, isLowerBound }: Loss,
  writes: readonly ReplacedWrite[],
  { history, result: { faults } }: IncidentInputs,
): readonly IncidentDraft[] {
  const cause = mechanism === undefined ? {} : { mechanism };
  const subject = {
    kind: "loss" as const,
    scope: { loss: kind },
    cause,
    ...(isLowerBound && { isLowerBound }),
  };
  const affected = locateRequests(
    history,
    writes.map(({ request }) => request),
  );
  if (affected.length !== count) return [draftUnidentified(subject, count, affected, history)];
  return draftPeriods(subject, affected, faults);
}

/** A check names only the requests that prove its violation. */
function draftViolations({ history, result, stale }: IncidentInputs): readonly IncidentDraft[] {
  const { faults, facts } = result;
  const { appliedTwice, losses } = facts.writes;
  // Several checks can prove the same violation. The first one is the most informative.
  const proofs = groupBy(
    // The harm that broke a limit is already an incident: see limit-causes.ts.
    listViolatedChecks(result).filter((check) => !(isLimit(check) && hasFailedUnexpectedly(check))),
    (check) => `${describeViolation(check)} ${check.expected}`,
  );
  const drafts = Array.from(proofs.values(), ([first]) => first!)
    .filter(({ name }) => !isCountedAsLoss(name, losses))
    .filter(({ name }) => stale.length === 0 || !freshnessChecks.includes(name))
    .map(({ name, operations, at, count = 0 }) => {
      const subject = { kind: "violation", scope: { check: name }, cause: {} } as const;
      // The request that ends last reveals the violation, so it is the first example.
      const affected = locateRequests(history, operations).sort((a, b) => b.until - a.until);
      // A request that ended before the violation is a part of its proof, but not of its period.
      const times =
        at === undefined
          ? affected
          : [...affected.filter(({ until }) => until >= at), { from: at, until: at }];
      if (times.length === 0) return draftUnidentified(subject, count, [], history);
      const draft = draftIncident(subject, affected, faults, spanPeriods(times));
      return { ...draft, isLowerBound: true as const };
    });
  const repeats = { kind: "violation", scope: {}, cause: {}, isLowerBound: true } as const;
  return appliedTwice ? [...drafts, draftUnidentified(repeats, appliedTwice, [], history)] : drafts;
}

function draftStaleReads({
  stale,
  staleCause,
  history,
  result,
}: IncidentInputs): readonly IncidentDraft[] {
  const { lags = [], queries = [] } = result.facts;
  const isAsynchronous =
    lags.some(({ kind }) => kind === "index") && !queries.some(({ isLocal }) => isLocal);
  const rolledBack: ReadonlySet<number> | undefined = history.scopes?.rolledBack;
  const isLost = ({ missed = -1 }: StaleRequest) => rolledBack?.has(missed);
  return [...groupBy(stale, (read) => `${read.source} ${isLost(read)}`)].flatMap(([, reads]) => {
    const { source } = reads[0]!;
    const rollback = isLost(reads[0]!) && ({ missesRolledBackWrites: true } as const);
    const lag = source ? source === "index" && isAsynchronous && staleCauses.index : staleCause;
    const mechanism = rollback ? staleCauses.rollback : lag;
    const scope = { access: "read" as const, ...(source && { source }), ...rollback };
    const cause = mechanism && !hasInjectedBug(result) ? { mechanism } : {};
    return draftPeriods({ kind: "stale-reads", scope, cause }, reads, result.faults);
  });
}

/** The requests of a lag are the writes that were acknowledged while its destination was behind. */
function draftLags(lag: LagFacts, { history, result, findTimeline }: IncidentInputs) {
  const { faults, facts } = result;
  const { kind, name, maxFrom, isLowerBound } = lag;
  // A client can write to the table in a Region other than its own.
  const isLocal = (write: Operation): boolean =>
    kind === "region" &&
    (usesRegion(write, name!) ?? history.scopes?.clientPlaces?.get(write.process)?.region === name);
  const writes = selectAttempts(
    history,
    (each) => each.phase === "load" && each.outcome === "ok" && mayWrite(each) && !isLocal(each),
  );
  return listLagPeriods(lag, findTimeline(lag)).map(({ max, ...period }): IncidentDraft => {
    const scope = { lag: { kind, ...(name !== undefined && { name }), max } };
    const affected = writes.filter(({ until }) => until >= period.from && until <= period.until);
    const slowest = max === lag.max ? affected.findIndex(({ until }) => until >= maxFrom) : 0;
    if (slowest > 0) affected.unshift(...affected.splice(slowest, 1));
    const limit = (facts.throttling ?? []).findIndex(
      (each) =>
        each.affects !== "requests" &&
        each.limit !== "backlog" &&
        each.resource.name === name &&
        overlaps(each, period),
    );
    const cause = limit < 0 ? {} : { limit };
    const draft = draftIncident({ kind: "lag", scope, cause }, affected, faults, period);
    return { ...draft, ...(isLowerBound && max === lag.max && { isLowerBound }) };
  });
}

/** Merges the overlapping waits of the updates with a notable lag, and keeps the worst periods. */
function listLagPeriods(
  lag: LagFacts,
  { ages, interval }: LagTimeline = { ages: [], interval: 0 },
) {
  const waits = ages
    .map((max, at) => ({ from: (at + 1) * interval - max, until: (at + 1) * interval, max }))
    .filter(({ max }) => max >= getNotableLag(lag) && max < lag.max)
    .concat({ from: lag.maxFrom, until: lag.maxFrom + lag.max, max: lag.max })
    .sort((one, other) => one.from - other.from);
  const periods: (Period & { max: number })[] = [];
  for (const wait of waits) {
    const last =
      wait.from - interval <= (periods.at(-1)?.until ?? -interval - 1) ? periods.pop()! : wait;
    periods.push({ ...spanPeriods([last, wait]), max: Math.max(last.max, wait.max) });
  }
  return periods.sort((one, other) => other.max - one.max).slice(0, maxPeriods);
}
