/**
 * The checker's own record (ledger) of one table's read or write tokens. A token is one capacity
 * unit. About once per token interval, each router reports its totals to the admission server and
 * receives a grant of tokens. The ledger is computed from these messages and from the table's
 * capacity. It never reads the server's state.
 */

import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type {
  TableRates,
  TokenGrant,
  TokenReport,
} from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { AdmissionConfig } from "../../../../sim/systems/dynamodb/admission/settings.ts";
import type { Capacity } from "../../../../sim/systems/dynamodb/tables.ts";
import { computeInstantCapacity } from "../rules/capacity.ts";
import { createPeakTracker, type PeakTracker, trackPeak } from "./peak-tracker.ts";
import {
  addToReferenceBucket,
  createReferenceBucket,
  differs,
  exceeds,
  type ReferenceBucket,
  resizeReferenceBucket,
} from "./reference-bucket.ts";

export interface TableLedger {
  readonly config: AdmissionConfig;
  /** The capacity that the table has earned and that no router has spent or holds. */
  readonly unused: ReferenceBucket;
  readonly routers: Map<string, RouterAccount>;
  /** The lower of the table quota and the customer's maximum on-demand throughput. */
  readonly maxRate: number;
  /** Set while the table is on-demand. */
  onDemand: PeakTracker | undefined;
}

interface RouterAccount {
  /** The total units that the router had spent at its last report. */
  spent: number;
  /** The units of its last grant. */
  granted: number;
  reportedAt: number;
  /** True if the grant has expired without a report, so that it counts as spent for now. */
  isExpired: boolean;
  /** The highest rate of requested units between two reports. */
  maxDemand: number;
  /** The total requested units and the time at which the current measurement of demand began. */
  demandWindow: { readonly requested: number; readonly at: number };
}

interface LedgerStart {
  readonly capacity: Capacity;
  readonly rates: TableRates | undefined;
  readonly storedPeak: number;
  readonly isRestart: boolean;
  readonly startedAt: number;
  /** Later than `startedAt` for a GSI that is created during the run. */
  readonly earnsFrom: number;
}

export function createTableLedger(
  { capacity, rates, storedPeak, isRestart, startedAt, earnsFrom }: LedgerStart,
  direction: Direction,
  config: AdmissionConfig,
): TableLedger {
  const isProvisioned = capacity.mode === "provisioned";
  const maximum = isProvisioned
    ? undefined
    : capacity[direction === "read" ? "maxRead" : "maxWrite"];
  const maxRate = Math.min(config.tableQuota, maximum ?? config.tableQuota);
  const uncappedCapacity = isProvisioned
    ? capacity
    : { ...capacity, maxRead: Infinity, maxWrite: Infinity };
  const initialRate =
    rates?.[direction] ??
    computeInstantCapacity(uncappedCapacity, direction, { tableQuota: Infinity });
  const isOnDemand = rates === undefined ? !isProvisioned : rates.onDemand === true;
  // An on-demand table can serve twice its previous peak.
  const peak = Math.max(initialRate / 2, storedPeak);
  const rate = isOnDemand ? Math.min(2 * peak, maxRate) : initialRate;
  const ledger = {
    config,
    unused: createReferenceBucket({ rate: 0, capacity: 0, level: 0 }, earnsFrom),
    routers: new Map(),
    maxRate,
    onDemand: isOnDemand ? createPeakTracker(peak, startedAt) : undefined,
  };
  setRate(ledger, rate, earnsFrom);
  // A restart creates no tokens.
  if (!isRestart) {
    const isFull = isProvisioned && capacity.savedBurst?.[direction] === true;
    addToReferenceBucket(
      ledger.unused,
      isFull ? ledger.unused.capacity : getUnitsPerInterval(ledger),
      earnsFrom,
    );
  }
  return ledger;
}

const getUnitsPerInterval = ({ unused, config }: TableLedger): number =>
  (unused.rate * config.tokenRequestInterval) / 1_000_000;

const listActiveRouters = ({ routers }: TableLedger): readonly RouterAccount[] =>
  [...routers.values()].filter(({ isExpired }) => !isExpired);

/** Resizes the bucket so that unused plus granted tokens fit the burst plus one token lifetime. */
export function setRate(ledger: TableLedger, rate: number, at: number): void {
  const { burstSeconds, admissionTokenTtl } = ledger.config;
  const size = rate * ((ledger.onDemand ? 0 : burstSeconds) + admissionTokenTtl / 1_000_000);
  const held = listActiveRouters(ledger).reduce((sum, { granted }) => sum + granted, 0);
  resizeReferenceBucket(ledger.unused, rate, Math.max(0, size - held), at);
}

/** The tokens that a router held when it restarted are lost, because it may have spent them. */
export function forfeitGrant(ledger: TableLedger, router: string, at: number): void {
  const account = ledger.routers.get(router);
  ledger.routers.delete(router);
  if (account?.isExpired === false) setRate(ledger, ledger.unused.rate, at);
}

/** Records a report and the grant in response. Returns a violation if the grant is wrong. */
export function recordExchange(
  ledger: TableLedger,
  router: string,
  report: TokenReport,
  grant: TokenGrant,
  at: number,
): string | undefined {
  const { unused, onDemand, config } = ledger;
  const consumed = report.spent - (ledger.routers.get(router)?.spent ?? report.spent);
  const account = recordReport(ledger, router, report, at);
  for (const other of ledger.routers.values()) {
    if (at - other.reportedAt > 2 * config.admissionTokenTtl) other.isExpired = true;
  }
  const amountError = checkGrantedUnits(ledger, account, report, grant);
  account.granted = grant.granted;
  addToReferenceBucket(unused, -grant.granted, at);
  setRate(ledger, unused.rate, at);
  const error = amountError ?? checkGrantFields(ledger, report, grant);
  if (error !== undefined || onDemand === undefined) return error;
  const peak = trackPeak(onDemand, report.peak, Math.max(0, consumed), at, config);
  setRate(ledger, Math.min(2 * peak, ledger.maxRate), at);
  return differs(grant.peak, peak)
    ? `reported a previous peak of ${format(grant.peak)} units per second, expected ${format(peak)}`
    : undefined;
}

function recordReport(
  ledger: TableLedger,
  router: string,
  report: TokenReport,
  at: number,
): RouterAccount {
  const { unused, routers, config } = ledger;
  const previous = routers.get(router);
  // After a server restart there is no account, so the router's own report is trusted.
  const unspent =
    previous === undefined ? report.left : previous.granted - (report.spent - previous.spent);
  const requested = report.spent + report.refused;
  const account = {
    spent: report.spent,
    granted: 0,
    reportedAt: at,
    isExpired: false,
    maxDemand: 0,
    demandWindow: { requested, at },
  };
  if (previous !== undefined && !previous.isExpired) {
    const elapsed = at - previous.demandWindow.at;
    // Reports that are much closer than their minimum spacing would exaggerate the rate.
    const isMeasurable = elapsed > config.minTokenRequestInterval / 2;
    const demand = isMeasurable
      ? ((requested - previous.demandWindow.requested) * 1_000_000) / elapsed
      : 0;
    account.maxDemand = Math.max(previous.maxDemand, demand);
    if (!isMeasurable) account.demandWindow = previous.demandWindow;
  }
  routers.set(router, account);
  setRate(ledger, unused.rate, at);
  // Spending while the server was unreachable causes at most one interval of debt.
  const maxCharge = report.isRetry
    ? Math.max(0, unused.level + getUnitsPerInterval(ledger))
    : Infinity;
  addToReferenceBucket(unused, Math.max(unspent, -maxCharge), at);
  return account;
}

/** Idle routers together get a quarter of the units of one interval. */
const idleDivisor = 4;

/** Checks that a grant is within a range, since the server decides how routers share tokens. */
function checkGrantedUnits(
  ledger: TableLedger,
  { maxDemand }: RouterAccount,
  { wanted: waitingUnits = 0 }: TokenReport,
  { granted }: TokenGrant,
): string | undefined {
  const { level, rate } = ledger.unused;
  const unitsPerInterval = getUnitsPerInterval(ledger);
  const idleShare =
    Math.min(level, unitsPerInterval) / (idleDivisor * listActiveRouters(ledger).length);
  const min = Math.max(0, idleShare, Math.min(waitingUnits, level - unitsPerInterval));
  const needed = Math.max(
    waitingUnits,
    unitsPerInterval / idleDivisor,
    (maxDemand * ledger.config.tokenRequestInterval) / 1_000_000,
  );
  const max = Math.min(Math.max(0, level), needed);
  if (!exceeds(min, granted) && !exceeds(granted, max)) return undefined;
  return `granted ${format(granted)} units, expected ${format(min)} to ${format(max)} with ${format(level)} unused at ${format(rate)} units per second`;
}

/** Checks the fields on which a router bases its decisions until the next grant. */
function checkGrantFields(
  ledger: TableLedger,
  { spent }: TokenReport,
  grant: TokenGrant,
): string | undefined {
  const { level, rate } = ledger.unused;
  const unitsPerInterval = getUnitsPerInterval(ledger);
  const mode = ledger.onDemand === undefined ? "provisioned" : "on-demand";
  if (grant.limit.mode !== mode) return `applied ${grant.limit.mode} mode, expected ${mode} mode`;
  if (grant.spent !== spent)
    return `counted a grant from ${format(grant.spent)} spent units, expected ${format(spent)}`;
  const isOnlyRouter = listActiveRouters(ledger).length === 1;
  if (isOnlyRouter ? differs(grant.share, rate) : exceeds(grant.share, rate))
    return `assigned a share of ${format(grant.share)} units per second, but the capacity is ${format(rate)}`;
  const { saved: hasBurst, debtFor: debtDuration } = grant;
  if (hasBurst ? exceeds(unitsPerInterval, level) : exceeds(level, unitsPerInterval))
    return `reported ${hasBurst ? "" : "no "}burst capacity with ${format(level)} units unused at ${format(rate)} units per second`;
  const debt = ((debtDuration ?? 0) * rate) / 1_000_000;
  // A debt of up to one interval's units need not be reported.
  const isDebtWrong =
    debtDuration === undefined
      ? rate > 0 && exceeds(-level, unitsPerInterval + 1)
      : differs(debt, -level);
  if (isDebtWrong)
    return `reported a debt of ${format(debt)} units, expected ${format(Math.max(0, -level))}`;
  return undefined;
}

const format = (units: number): string => units.toFixed(1);
