/**
 * The logs of the DNS service and the connection pools, from which an outage is reconstructed. An
 * enactor is a process that applies DNS plans. `dns.late` lists the updates that arrived after a
 * newer plan (`isApplied` if applied), and `dns.empty` lists the periods in which the record was empty.
 */

import { toSeconds } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import {
  connectionPool,
  type PoolState,
} from "../../../../sim/systems/dns-2025/connection-pool.ts";
import {
  type DnsState,
  dnsService,
  type EmptyRecordInterval,
  type StalePlanWrite,
} from "../../../../sim/systems/dns-2025/dns-service.ts";
import { getRegionalEndpointIndex } from "../../../../sim/systems/dns-2025/settings.ts";
import type { Finding, RoleView, World } from "../../../contracts/property.ts";
import { createUnknownFinding } from "../../../contracts/property.ts";

export interface DnsTimeline {
  readonly dns: DnsState;
  readonly pools: readonly RoleView<PoolState, unknown>[];
}

/**
 * Returns the timeline of a run, or an unknown verdict that explains why there is none. Assumes
 * that the clocks behind the logs are accurate.
 */
export function buildDnsTimeline(world: World): DnsTimeline | Finding {
  const [dns] = world.instancesOf(dnsService);
  const pools = world.instancesOf(connectionPool);
  if (dns === undefined) return createUnknownFinding("the DNS service is down");
  // Logs are kept in memory, so a restart loses them.
  const restarted = [dns, ...pools].find(({ starts }) => starts > 1);
  if (restarted !== undefined)
    return createUnknownFinding(`${restarted.address} restarted and lost its log`);
  return { dns: dns.state, pools };
}

export const isFinding = (result: DnsTimeline | Finding): result is Finding => "verdict" in result;

/** True if no enactor was late and no record became empty, so the run did not exercise the race. */
export const isRaceUntested = ({ dns }: DnsTimeline): boolean =>
  dns.late.length === 0 && dns.empty.length === 0;

/** Finds the late update that installed the plan whose deletion emptied the record. */
export const findOutageCause = (
  { dns }: DnsTimeline,
  outage: EmptyRecordInterval,
): StalePlanWrite | undefined =>
  dns.late.findLast(
    ({ at, endpoint, generation, isApplied }) =>
      isApplied &&
      at <= outage.from &&
      endpoint === getRegionalEndpointIndex(dns.setup.config) &&
      generation === outage.generation,
  );

/** The times of the first and last requests that a pool rejected because it had no connection. */
function findRejectionPeriod({ pools }: DnsTimeline): { first: number; last: number } | undefined {
  const firstRejectionTimes = pools.flatMap(({ state }) => state.firstRejectedAt ?? []);
  const lastRejectionTimes = pools.flatMap(({ state }) => state.lastRejectedAt ?? []);
  if (firstRejectionTimes.length === 0) return undefined;
  return { first: Math.min(...firstRejectionTimes), last: Math.max(...lastRejectionTimes) };
}

/** Summarizes the phases of the outage in one line, using the DNS service's clock. */
export function describeOutagePhases(timeline: DnsTimeline): string {
  const { dns } = timeline;
  const [outage] = dns.empty;
  if (outage === undefined) return `no DNS record became empty: ${describeLateUpdate(dns)}`;
  const rejected = findRejectionPeriod(timeline);
  const cause = findOutageCause(timeline, outage);
  const { generation, from, until } = outage;
  return [
    ...(cause === undefined
      ? []
      : [
          `${formatLogTime(cause.checkedAt)} ${cause.by} checks that plan ${generation} is the newest`,
          `${formatLogTime(cause.at)} it replaces plan ${cause.newerPlan} with plan ${generation}`,
        ]),
    `${formatLogTime(from)} cleanup deletes plan ${generation}, which empties the DNS record`,
    ...(dns.inconsistent === 0
      ? []
      : [counted(dns.inconsistent, "later update fails", "later updates fail")]),
    ...(rejected === undefined
      ? []
      : [`${formatLogTime(rejected.first)} first request rejected for lack of a connection`]),
    until === undefined
      ? "the record is never restored"
      : `${formatLogTime(until)} record restored manually`,
    ...(rejected === undefined ? [] : [`${formatLogTime(rejected.last)} last request rejected`]),
  ].join("; ");
}

function describeLateUpdate({ late, setup }: DnsState): string {
  const regional = getRegionalEndpointIndex(setup.config);
  const first = late.find(({ endpoint }) => endpoint === regional) ?? late[0];
  if (first === undefined) return "no enactor was late";
  const { at, by, checkedAt, endpoint, generation, newerPlan, isApplied } = first;
  const outcome = isApplied ? "and was applied" : "and was rejected";
  return (
    `plan ${generation}, which ${by} checked at ${formatLogTime(checkedAt)}, reached endpoint ${endpoint} ` +
    `at ${formatLogTime(at)}, after the newer plan ${newerPlan}, ${outcome}`
  );
}

export const formatLogTime = (instant: number): string => `${toSeconds(instant).toFixed(3)} s`;
