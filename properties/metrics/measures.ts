/**
 * Computes the metrics that every system has, from the client history and the message traffic.
 * Latencies are reported in ms. A system's recorders add its own metrics.
 */

import type { History } from "../../sim/client/history.ts";
import type { Traffic } from "../../sim/kernel/observer.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { assessDurability } from "../history-analysis/durability.ts";
import type { CaseFacts, RequestFacts } from "../results/case-facts.ts";
import type { Measure, Measures } from "../results/measure.ts";
import { computePagingMetrics } from "./admission-metrics.ts";
import { leaveOpenIf } from "./bounds.ts";
import type { Span } from "./latency-around-faults.ts";
import { measureOutages, type OutageContext, type ScopedOutage } from "./outages.ts";
import { computeSessionMetrics } from "./session-metrics.ts";
import { computeStalenessMetrics } from "./staleness/staleness-metrics.ts";
import { computeTenantMetrics } from "./tenant-metrics.ts";
import { listWorkloadOperations } from "./workload-operations.ts";
import { measureRequestClasses, tallyWorkload, withReadLatencies } from "./workload-tally.ts";

export type UnsentRequests = Pick<RequestFacts, "notSent" | "unobserved" | "retriesDenied">;

export interface Observed {
  readonly history: History;
  readonly traffic: Traffic;
  /** The traffic until the end of the workload. Defaults to `traffic`. */
  readonly workloadTraffic?: Pick<Traffic, "sent" | "bytes"> | undefined;
  /** The time at which the workload ends. */
  readonly loadEnds: SimTime;
  /** How long each tenant sent requests, in µs. Defaults to the whole workload. */
  readonly spans?: ReadonlyMap<string, number>;
  readonly faults?: readonly Span[];
  /** The staleness and session metrics of the history, if the caller has already computed them. */
  readonly staleness?: Readonly<Record<string, Measure>> | undefined;
  readonly unsent?: UnsentRequests;
  readonly explainOutage?: OutageContext["explain"];
  /** The result of `measureRequests`, if the caller already has it. */
  readonly requests?: ReturnType<typeof measureRequests>;
}

type ClientFacts = Pick<
  CaseFacts,
  "requests" | "outage" | "minorityOutage" | "localOutage" | "endsInOutage" | "possibleOutage"
>;

/** Computes the requests that were served, and their latencies. Most limits need nothing else. */
export function measureRequests({
  history,
  loadEnds,
  faults = [],
  unsent,
}: Pick<Observed, "history" | "loadEnds" | "faults" | "unsent">) {
  const operations = listWorkloadOperations(history.operations);
  const tally = tallyWorkload(operations, faults, loadEnds);
  const sent = tally.served.facts();
  const [classes, served] = [measureRequestClasses(tally), tally.served.metrics()];
  return { operations, tally, classes, served, facts: sent && { ...sent, ...unsent } };
}

/** Like `computeRunMetrics`, but also returns the facts that come from the same pass. */
export function measureRun(observed: Observed): {
  metrics: Measures;
  facts: ClientFacts;
  outages: readonly ScopedOutage[];
} {
  const { history, loadEnds, unsent = {}, requests = measureRequests(observed) } = observed;
  const { operations, tally } = requests;
  const { succeededPuts, transactions } = tally;
  const perSecond = (count: number): Measure => ({
    value: (count * 1_000_000) / loadEnds,
    unit: "1/s",
  });
  const {
    metrics: outageMetrics,
    outages,
    ...outageFacts
  } = measureOutages(history, { loadEnds, explain: observed.explainOutage });
  const metrics = {
    ...outageMetrics,
    acknowledged: toCount(tally.acknowledgedWrites + transactions.itemsWritten),
    ...measureLostWrites(history),
    ...requests.classes,
    ...(observed.staleness ??
      computeStalenessMetrics(history.operations.filter(({ phase }) => phase !== "audit"))),
    ...requests.served,
    ...(unsent.notSent !== undefined && { requestsNotSent: toCount(unsent.notSent) }),
    ...measureMessages(observed, tally.succeeded),
    ...tally.rates.metrics(),
    ...(tally.hasPages && computePagingMetrics(operations)),
    ...(tally.hasTenants && computeTenantMetrics(operations, observed)),
    // This excludes the counter updates that some workloads send before their puts.
    ...(succeededPuts > 0 && loadEnds !== 0 && { putsPerSecond: perSecond(succeededPuts) }),
    ...(transactions.attempted > 0 &&
      loadEnds !== 0 && { transactionsPerSecond: perSecond(transactions.committedInTime) }),
    ...(transactions.attempted > 0 && {
      transactionAttemptsFailed: toCount(transactions.notCommitted),
      transactionDurationMax: leaveOpenIf(transactions.neededHealing, {
        value: transactions.maxWait / 1_000,
        unit: "ms",
      }),
    }),
    ...(observed.staleness === undefined && computeSessionMetrics(operations)),
  };
  return {
    metrics: withReadLatencies(metrics),
    facts: { ...(requests.facts && { requests: requests.facts }), ...outageFacts },
    outages,
  };
}

/**
 * `lostDeletes` counts the deletes among the lost writes, and is omitted if there are none.
 * `overwrittenUpdates` is omitted unless an item was incremented in several Regions.
 */
function measureLostWrites(history: History): Record<string, Measure> {
  const { lost, unread, readBack, overwrittenUpdates } = assessDurability(history);
  const deletes = lost.filter(({ kind }) => kind === "delete").length;
  return {
    lost: toCount(lost.length),
    ...(deletes > 0 && { lostDeletes: toCount(deletes) }),
    ...(unread > 0 && { missedByFinalReads: toCount(unread) }),
    writesReadBack: toCount(readBack),
    ...(overwrittenUpdates !== undefined && { overwrittenUpdates: toCount(overwrittenUpdates) }),
  };
}

const toCount = (value: number): Measure => ({ value, unit: "count" });

/** Rates count only the traffic during the workload, because the idle time after it is arbitrary. */
function measureMessages(
  { traffic, workloadTraffic = traffic }: Observed,
  completedCount: number,
): Record<string, Measure> {
  const { sent, bytes } = workloadTraffic;
  return {
    messagesPerOperation: {
      value: completedCount === 0 ? 0 : Math.round((sent / completedCount) * 100) / 100,
      unit: "messages",
    },
    ...(bytes !== undefined &&
      completedCount > 0 && {
        bytesPerOperation: { value: bytes / completedCount, unit: "bytes" },
      }),
    messagesDropped: { value: traffic.dropped, unit: "count" },
  };
}
