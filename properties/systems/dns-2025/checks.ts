import type { AnyRole } from "../../../sim/kernel/role.ts";
import { between, toSeconds } from "../../../sim/kernel/time.ts";
import { connectionPool, type PoolState } from "../../../sim/systems/dns-2025/connection-pool.ts";
import { type DnsState, dnsService } from "../../../sim/systems/dns-2025/dns-service.ts";
import { resolveEndpoint } from "../../../sim/systems/dns-2025/hosted-zone.ts";
import { getRegionalEndpointIndex } from "../../../sim/systems/dns-2025/settings.ts";
import type { World } from "../../contracts/property.ts";
import type { Highlight, RoleStatus, SystemChecks } from "../../contracts/system-checks.ts";
import { computeCapacityMetrics } from "../../metrics/capacity-metrics.ts";
import type { Measure, Measures } from "../../results/measure.ts";
import { messageGroups } from "../../results/message-groups.ts";
import {
  buildDnsTimeline,
  type DnsTimeline,
  findOutageCause,
  isFinding,
  isRaceUntested,
} from "./finals/dns-timeline.ts";
import { activePlanExists } from "./invariants/active-plan-exists.ts";

// Metrics of a DNS outage, computed from the logs of the DNS service and the connection pools. An
// enactor applies DNS plans to records. It is late if it tries to apply a plan after a newer one.

/**
 * Returns no metrics if no enactor was late, because the race did not occur. Otherwise:
 * - `staleDnsUpdateDelay`: the time from an enactor's freshness check to its late update. It uses the update
 * that caused the outage, or else the first late one.
 * - `emptyDnsRecordDuration`: how long the regional record had no address.
 * - `timeToRepair`: the time from that update until the record was restored.
 * - `dnsLookupsFailed`: the share of the pools' DNS lookups that failed.
 */
export function computeDnsMetrics(world: World): Measures {
  const timeline = buildDnsTimeline(world);
  if (isFinding(timeline) || isRaceUntested(timeline)) return {};
  const { dns, pools } = timeline;
  const emptyPeriods = dns.empty.map(({ from, until }) => (until ?? world.now) - from);
  const lookups = pools.reduce((sum, { state }) => sum + state.lookUps, 0);
  const failed = pools.reduce((sum, { state }) => sum + state.failed, 0);
  return {
    ...measureEnactorDelay(timeline),
    emptyDnsRecordDuration: toSecondsMetric(emptyPeriods.reduce((sum, length) => sum + length, 0)),
    ...measureRepairTime(timeline),
    ...(lookups === 0 ? {} : { dnsLookupsFailed: { value: failed / lookups, unit: "share" } }),
  };
}

function measureEnactorDelay(timeline: DnsTimeline): Measures {
  const { empty: emptyPeriods, late } = timeline.dns;
  const update = (emptyPeriods[0] && findOutageCause(timeline, emptyPeriods[0])) ?? late[0];
  return update === undefined
    ? {}
    : { staleDnsUpdateDelay: toSecondsMetric(between(update.checkedAt, update.at)) };
}

/** Measures the first outage, if its cause is known and it has ended. */
function measureRepairTime(timeline: DnsTimeline): Measures {
  const [outage] = timeline.dns.empty;
  const cause = outage === undefined ? undefined : findOutageCause(timeline, outage);
  if (cause === undefined || outage?.until === undefined) return {};
  return { timeToRepair: toSecondsMetric(between(cause.at, outage.until)) };
}

const toSecondsMetric = (length: number): Measure => ({ value: toSeconds(length), unit: "s" });

/** Shows whether the endpoint resolves, and whether each zone's clients have a connection. */
export function status(role: AnyRole, state: unknown): RoleStatus | undefined {
  if (role === dnsService) {
    const { zone, setup } = state as DnsState;
    return resolveEndpoint(zone, getRegionalEndpointIndex(setup.config)).length > 0
      ? { text: "serving", state: "serving" }
      : { text: "no address", state: "recovering", meaning: "the endpoint has no address" };
  }
  if (role !== connectionPool) return undefined;
  const { connections, rejected } = state as PoolState;
  // A pool that has never rejected a request counts as serving, because it is briefly empty before
  // its first connection opens.
  return connections.length > 0 || rejected === 0
    ? { text: "serving", state: "serving" }
    : { text: "no connection", state: "recovering", meaning: "clients have no connection" };
}

export const messageGroup = messageGroups({
  request: "look-up looked-up forward reply",
  replication: "store stored fetch fetched delete-plans deleted",
  membership: "point pointed list listed restore halt",
  background: "beat",
});

export const highlights: readonly Highlight[] = [
  { mark: "regional-record-empty", words: "loses the last address of the endpoint" },
  { mark: "regional-record-back", words: "has an address for the endpoint again" },
];

export const dns2025Checks: SystemChecks = {
  invariants: [activePlanExists],
  status,
  messageGroup,
  highlights,
  headline: {
    marks: {
      "regional-record-empty": "DNS record empty",
      "regional-record-back": "DNS record restored",
    },
  },
  recorders: () => [
    { measures: computeCapacityMetrics, isOfHistory: true },
    { measures: ({ world }) => computeDnsMetrics(world) },
  ],
};
