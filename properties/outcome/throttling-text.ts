/** The wording of the limits that throttled a run, and of its partition splits. */

import {
  countOf,
  countText,
  lengthText,
  plainText,
  shareText,
} from "../../sim/parts/text/number-text.ts";
import type {
  BurstFacts,
  NoSplitReason,
  ResourceName,
  SplitFacts,
  ThrottlingFacts,
} from "../results/table-facts.ts";

function nameResource({ kind, name, region }: ResourceName): string {
  const subject = kind === "gsi" ? `GSI ${name}` : `table ${name}`;
  return region === undefined ? subject : `${subject} in ${region}`;
}

type Demand = Pick<ThrottlingFacts, "access">;

export const formatUnits = (units: number, { access }: Demand): string =>
  `${plainText(units)}\u00a0${access === "read" ? "RCU" : "WCU"}`;

/** Rounds to two digits, so that random variation does not look like a different request rate. */
export const formatDemand = (demand: number, facts: Demand): string =>
  `about ${formatUnits(Number(demand.toPrecision(2)), facts)}`;

/** For example, "a partition's limit of 1,000 WCU". */
export function nameLimit(facts: ThrottlingFacts): string {
  const { limit, resource, capacity, laterCapacity } = facts;
  const owner = resource.kind === "gsi" ? nameResource(resource) : "the table";
  const later =
    laterCapacity === undefined ? "" : ` and later ${formatUnits(laterCapacity, facts)}`;
  const amount = capacity === undefined ? "" : ` of ${formatUnits(capacity, facts)}${later}`;
  switch (limit) {
    case "partition":
      return `a partition's limit${amount}${resource.kind === "gsi" ? ` in ${owner}` : ""}`;
    case "provisioned":
      return `${owner}'s provisioned capacity${amount}`;
    case "previous-peak":
      return `${owner}'s on-demand limit${amount}`;
    case "maximum":
      return `${owner}'s on-demand maximum${amount}`;
    case "quota":
      return `the per-table quota${amount}${resource.kind === "gsi" ? ` on ${owner}` : ""}`;
    case "backlog":
      return `a full queue of updates for ${owner}`;
    case "fallback":
      return "the fallback rate of request routers that could not reach admission control";
  }
}

/** The headline omits a limit that caused less than this share of the throttled attempts. */
const notableShare = 0.1;

/** Names up to two limits that throttled requests, for a headline. */
export function describeThrottlingCauses(all: readonly ThrottlingFacts[] = []): string | undefined {
  const limits = all.filter(({ affects }) => affects !== "index-updates");
  const total = limits.reduce((sum, { attempts }) => sum + attempts, 0);
  const notable = limits.filter(
    ({ attempts }, index) => index === 0 || attempts >= notableShare * total,
  );
  const [first, second, third] = new Set(notable.map(describeThrottlingCause));
  if (second === undefined) return first;
  return third === undefined
    ? `${first}, and ${second}`
    : `${first}, ${second}, and at other limits`;
}

/** For example, "key-0 exceeded a partition's limit of 1,000 WCU". */
function describeThrottlingCause(facts: ThrottlingFacts): string {
  const { affects, hotKey } = facts;
  if (affects === "back-pressure") return `GSI back pressure from ${nameLimit(facts)}`;
  if (hotKey === undefined) return `at ${nameLimit(facts)}`;
  const isAboveLimit = (hotKey.demand ?? 0) > (facts.capacity ?? Number.POSITIVE_INFINITY);
  return `${isAboveLimit ? `${hotKey.key} exceeded` : `mostly ${hotKey.key}, at`} ${nameLimit(facts)}`;
}

/** Names what was throttled, and at which limit. */
export function summarizeThrottling(facts: ThrottlingFacts): string {
  const { affects, access, resource } = facts;
  const place =
    resource.region === undefined || resource.kind === "gsi" ? "" : ` in ${resource.region}`;
  const subject = {
    requests: `${access}s${place} at`,
    "back-pressure": "writes to the table, by GSI back pressure from",
    "index-updates": "GSI updates, but no requests, at",
  }[affects];
  return `${subject} ${nameLimit(facts)}`;
}

/** Adds the period and the demand to the summary. */
export function describeThrottling(facts: ThrottlingFacts): string {
  const { affects, limit, periods = [facts], isUnfinished } = facts;
  const notes = [
    limit === "previous-peak" && "twice the previous peak, or the warm throughput",
    limit === "backlog" && "the GSI itself was not throttled",
  ].filter(Boolean);
  const formatPeriod = ({ from, until }: (typeof periods)[number]) =>
    from === until
      ? `at ${lengthText(from)}`
      : `from ${lengthText(from)} to ${isUnfinished && until === facts.until ? "the end" : lengthText(until)}`;
  const period =
    periods.length > 3
      ? `repeatedly ${formatPeriod(facts)}`
      : periods.map(formatPeriod).join(" and ");
  const demand =
    facts.demand === undefined || limit === "partition"
      ? ""
      : `; while throttled, first attempts requested ${formatDemand(facts.demand, facts)}`;
  const outlook =
    affects === "index-updates" && isUnfinished
      ? "; if this goes on, the GSI's queue fills and writes to the table are throttled"
      : "";
  return `${summarizeThrottling(facts)}${notes.length > 0 ? ` (${notes.join("; ")})` : ""}, ${period}${demand}${outlook}`;
}

export function describeHotKey(facts: ThrottlingFacts): string | undefined {
  const { hotKey, resource } = facts;
  if (hotKey === undefined) return undefined;
  const key = resource.kind === "gsi" ? `${hotKey.key} in ${nameResource(resource)}` : hotKey.key;
  return hotKey.demand === undefined
    ? key
    : `${key}, with a demand of ${formatDemand(hotKey.demand, facts)}`;
}

export const burstName = "the load relied on burst capacity";

/** For example, "about 1,500 WCU, mostly on key-0, exceeded a partition's limit of 1,000 WCU". */
export function summarizeBurst(facts: BurstFacts): string {
  const { limit, resource, demand, capacity, key } = facts;
  const owner = limit === "partition" ? "a partition's" : `${nameResource(resource)}'s`;
  return `${formatDemand(demand, facts)}${key ? `, mostly on ${key},` : ""} exceeded ${owner} limit of ${formatUnits(capacity, facts)}`;
}

export const describeBurst = (facts: BurstFacts): string =>
  `${summarizeBurst(facts)} for ${lengthText(facts.until - facts.from)}; requests are throttled once the saved capacity is spent`;

export function describeNoSplit(reason: NoSplitReason): string {
  switch (reason.kind) {
    case "single-item":
      return "none, and none would help: a single item cannot be split across partitions";
    case "sequential-keys":
      return "none: the keys are sequential, so the load would only move to the new partition";
    case "disabled":
      return "none: splitting is turned off";
    case "in-progress":
      return "a split was requested but had not finished when the run ended";
    case "too-short":
      return `none: a partition is split only after more than ${lengthText(reason.splitAfter)} of high load`;
  }
}

/** For example, "at 5 min, table orders from 1 to 2 partitions; throttling then stopped". */
export function describeSplits({
  resource,
  times,
  partitionsBefore,
  throttledShare,
}: SplitFacts): string {
  const when =
    times.length === 1
      ? `at ${lengthText(times[0]!)}`
      : `${countOf(times.length, "split")} from ${lengthText(times[0]!)} to ${lengthText(times.at(-1)!)}`;
  const change = `${nameResource(resource)} went from ${countText(partitionsBefore)} to ${countOf(partitionsBefore + times.length, "partition")}`;
  if (throttledShare === undefined) return `${when}: ${change}`;
  const { before, after } = throttledShare;
  const effect =
    after === 0
      ? "throttling stopped"
      : after < before / 2
        ? "throttling fell"
        : "throttling continued";
  return `${when}: ${change}, and ${effect} (${shareText(before)} of first attempts before, ${shareText(after)} after)`;
}
