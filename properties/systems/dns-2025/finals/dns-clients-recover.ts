import { after, at, between, type Duration, toSeconds } from "../../../../sim/kernel/time.ts";
import { createUnknownFinding, defineFinalCheck } from "../../../contracts/property.ts";
import { buildDnsTimeline, formatLogTime, isFinding } from "./dns-timeline.ts";

/**
 * After the record is restored, requests may be rejected for at most the negative cache TTL plus
 * the time of one lookup.
 */
export const dnsClientsRecover = defineFinalCheck({
  name: "dns-clients-recover",
  label: "clients recover after the DNS repair",
  aspect: "availability",
  violation: "clients still failed after the DNS repair",
  statement:
    "After the DNS record is restored, clients are served as soon as their cached empty responses expire.",
  source: "AWS's 2025 post-event summary (restored at 02:25, caches expired by 02:40)",

  check(world) {
    const timeline = buildDnsTimeline(world);
    if (isFinding(timeline)) return timeline;
    const { dns, pools } = timeline;
    const restored = dns.empty.at(-1)?.until;
    if (restored === undefined)
      return createUnknownFinding("no DNS record became empty and was then restored");
    const affected = pools.filter(({ state }) => state.rejected > 0);
    const checked = affected.length;
    if (checked === 0)
      return createUnknownFinding("no request was rejected while the DNS record was empty");
    const { negativeTtl, dnsLookupTimeout } = dns.setup.config;
    const limit = after(restored, (negativeTtl + dnsLookupTimeout) as Duration);
    const latePool = affected.find(({ state }) => state.lastRejectedAt! > limit);
    if (latePool !== undefined) {
      const delay = toSeconds(between(restored, latePool.state.lastRejectedAt!)).toFixed(1);
      const reason = `${latePool.address} was still rejecting requests ${delay} s after the DNS record was restored at ${formatLogTime(restored)}`;
      const violationTime = at(limit as number as Duration);
      return { verdict: "broken", checked, reason, at: violationTime };
    }
    // Each zone has one pool. The zones are counted from the load balancers' names, which have the
    // form balancer-ZONE-N.
    const zones = new Set(dns.setup.balancers.map((address) => address.replace(/-\d+$/, "")));
    if (pools.length < zones.size)
      return createUnknownFinding("a connection pool is down, so its clients were not checked");
    if (dns.empty.length > 1)
      return createUnknownFinding(
        "the record was emptied several times, and only the last recovery was checked",
      );
    const unresolvedPool = affected.find(
      ({ state }) => (state.cached?.addresses.length ?? 0) === 0,
    );
    if (unresolvedPool !== undefined)
      return createUnknownFinding(`${unresolvedPool.address} has not resolved the endpoint again`);
    const lastRejection = affected.reduce(
      (max, { state }) => Math.max(max, state.lastRejectedAt!),
      0,
    );
    const reason = `the DNS record was restored at ${formatLogTime(restored)}, and the last request was rejected at ${formatLogTime(lastRejection)}`;
    return { verdict: "holds", checked, reason };
  },
});
