/** The capacity and the tokens of one table or GSI at its global admission control server. */

import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, toSeconds } from "../../../kernel/time.ts";
import { hasRegionalReads, requiredRegionCount } from "../global-tables/strong-tables.ts";
import { getPreviousPeak } from "../partitions.ts";
import type { TableSpec } from "../tables.ts";
import { getAccrualStart, getCapacityMode, getOnDemandMaximum, tableRate } from "./allocation.ts";
import { type Direction, directions, type Rates } from "./demand.ts";
import type { TableRates, TokenGrant, TokenRequest } from "./messages.ts";
import {
  computeOnDemandLimit,
  type OnDemandGrowth,
  onDemandGrowth,
  trackOnDemandPeak,
} from "./on-demand-growth.ts";
import { type AdmissionConfig, hasBug } from "./settings.ts";
import { changeTableRate, type TableTokens, tableTokens, vend } from "./table-tokens.ts";
import type { ExceededLimit } from "./throttles.ts";

interface DirectionTokens {
  readonly tokens: TableTokens;
  /** Set only for an on-demand table. */
  growth: OnDemandGrowth | undefined;
}

export interface TableAccount {
  readonly spec: TableSpec;
  /**
   * The newest token request from each router, identified by the router's incarnation (`life`) and
   * the request's sequence number (`ask`). Duplicates and older requests are ignored.
   */
  readonly asks: Map<Address, { readonly life: number; readonly ask: number }>;
  /** One entry, or one for each Region of a strongly consistent table, in the order of `regions`. */
  readonly reads: readonly DirectionTokens[];
  /** The Regions whose routers have requested tokens. */
  readonly regions: string[];
  readonly write: DirectionTokens;
  /** True if an on-demand peak has risen and is not on the server's disk yet. */
  hasGrown: boolean;
}

/** The parts of the server's state that determine a new account. */
interface ServerKnowledge {
  readonly setup: {
    readonly config: AdmissionConfig;
    readonly tables: ReadonlyMap<string, TableSpec>;
  };
  readonly restarted: boolean;
  readonly since: LocalTime;
  readonly rates: ReadonlyMap<string, TableRates>;
  readonly peaks?: ReadonlyMap<string, Rates>;
  readonly created?: ReadonlySet<string>;
}

export const createAccount = (server: ServerKnowledge, spec: TableSpec): TableAccount => ({
  spec,
  asks: new Map(),
  reads: Array.from(
    {
      length: hasRegionalReads(server.setup.tables, spec.name) ? requiredRegionCount : 1,
    },
    () => createDirectionTokens(server, spec, "read"),
  ),
  regions: [],
  write: createDirectionTokens(server, spec, "write"),
  hasGrown: false,
});

export const listTokens = ({ reads, write }: TableAccount, direction: Direction) =>
  direction === "read" ? reads : [write];

function selectReadTokens({ reads, regions }: TableAccount, region?: string): DirectionTokens {
  if (region === undefined) return reads[0]!;
  if (!regions.includes(region)) regions.push(region);
  return reads[regions.indexOf(region)]!;
}

function createDirectionTokens(
  server: ServerKnowledge,
  spec: TableSpec,
  direction: Direction,
): DirectionTokens {
  const { setup, since, rates, peaks } = server;
  const { config } = setup;
  const { capacity } = spec;
  const changed = rates.get(spec.name);
  const configuredRate = tableRate(spec, direction, config.tableQuota, changed);
  // An on-demand table can serve twice its previous peak.
  const initialPeak =
    changed === undefined && capacity.mode === "on-demand"
      ? getPreviousPeak(capacity, direction)
      : configuredRate / 2;
  const peak = Math.max(initialPeak, peaks?.get(spec.name)?.[direction] ?? 0);
  const growth =
    getCapacityMode(spec, changed) === "on-demand"
      ? onDemandGrowth(config, peak, since)
      : undefined;
  const rate =
    growth === undefined
      ? configuredRate
      : computeOnDemandLimit(growth, config, getOnDemandMaximum(capacity, direction)).rate;
  const bucketCapacity = computeBucketCapacity(config, rate, growth ? 0 : config.burstSeconds);
  const firstGrant = server.restarted ? 0 : rate * toSeconds(config.tokenRequestInterval);
  const initialTokens = startsFull(server, spec, direction) ? bucketCapacity : firstGrant;
  const accrualStart = getAccrualStart(setup.tables, spec.name, since);
  return { tokens: tableTokens(rate, bucketCapacity, initialTokens, accrualStart), growth };
}

/** True if the table starts with its whole burst capacity. */
function startsFull(server: ServerKnowledge, { name, capacity }: TableSpec, direction: Direction) {
  if (server.created?.has(name)) return true;
  if (server.restarted) return hasBug(server.setup.config, "bucket-full-after-restart");
  return capacity.mode === "provisioned" && capacity.savedBurst?.[direction] === true;
}

/** Applies a capacity update at time `at`. The new rate applies from `effectiveFrom`. */
export function changeAccountRates(
  account: TableAccount,
  rates: TableRates,
  at: LocalTime,
  effectiveFrom: LocalTime,
  config: AdmissionConfig,
): void {
  for (const direction of directions) {
    const rate = rates[direction];
    for (const directionTokens of listTokens(account, direction)) {
      // An on-demand table can serve twice its previous peak, so the peak is half of the rate.
      directionTokens.growth = rates.onDemand ? onDemandGrowth(config, rate / 2, at) : undefined;
      const burstSeconds = rates.onDemand ? 0 : config.burstSeconds;
      changeTableRate(
        directionTokens.tokens,
        rate,
        computeBucketCapacity(config, rate, burstSeconds),
        effectiveFrom,
      );
    }
  }
}

export function grantTokens(
  account: TableAccount,
  direction: Direction,
  holder: string,
  request: TokenRequest,
  at: LocalTime,
  config: AdmissionConfig,
): TokenGrant {
  const report = request[direction];
  const { tokens, growth } =
    direction === "read" ? selectReadTokens(account, request.region) : account.write;
  const { granted, share, consumed, saved, debtFor } = vend(tokens, holder, report, at, config);
  const { spent } = report;
  const burstFields = { ...(saved !== undefined && { saved }), ...(debtFor && { debtFor }) };
  if (growth === undefined) {
    const limit: ExceededLimit = { mode: "provisioned", limit: "provisioned" };
    return { spent, granted, share, limit, peak: 0, ...burstFields };
  }
  const previousPeak = growth.peak;
  growth.peak = Math.max(previousPeak, report.peak);
  trackOnDemandPeak(growth, Math.max(0, consumed), at, config);
  if (growth.peak > previousPeak) account.hasGrown = true;
  const maximum = getOnDemandMaximum(account.spec.capacity, direction);
  const { rate, limit } = computeOnDemandLimit(growth, config, maximum);
  if (rate !== tokens.rate)
    changeTableRate(tokens, rate, computeBucketCapacity(config, rate, 0), at);
  const { peak } = growth;
  return { spent, granted, share, limit: { mode: "on-demand", limit }, peak, ...burstFields };
}

/**
 * Returns the bucket size: the burst capacity (none for on-demand tables) plus the tokens that
 * routers may hold.
 */
export const computeBucketCapacity = (
  { admissionTokenTtl }: Pick<AdmissionConfig, "admissionTokenTtl">,
  rate: number,
  burstSeconds: number,
): number => rate * (burstSeconds + toSeconds(admissionTokenTtl));
