/**
 * The settings of the DNS automation and its clients, each with its description, unit, default and
 * source. AWS's post-event summary (PES25) names the components and the order of events but gives
 * few numbers, so most sources say "assumption". Time is compressed: the 2 h 37 min outage takes 60
 * s here.
 */

import { ms, seconds } from "../../kernel/time.ts";
import {
  choice,
  count,
  defaults,
  duration,
  share,
  type Values,
} from "../../parts/settings/setting.ts";
import type { Bug } from "./bugs.ts";

export const settings = {
  recordUpdateCheck: choice({
    words: ["none", "compare-and-set"],
    default: "none",
    meaning:
      "With compare-and-set, each DNS record update names the generation that it replaces and fails if the record has another.",
    source:
      "none matches the 2025 incident (AWS's 2025 post-event summary: a single check at the start)",
  }),
  cleanupPolicy: choice({
    words: ["by-age", "keep-referenced"],
    default: "by-age",
    meaning:
      "Whether cleanup deletes every old DNS plan (by-age) or keeps plans that a record still refers to (keep-referenced).",
    source: "by-age matches the 2025 incident (AWS's 2025 post-event summary)",
  }),
  heartbeatInterval: duration({
    default: ms(200),
    min: ms(10),
    meaning: "How often a load balancer sends a heartbeat to the DNS planner.",
    source: "assumption",
  }),
  heartbeatTimeout: duration({
    default: seconds(1),
    meaning:
      "Time without a heartbeat after which the planner omits a load balancer from its plans.",
    source: "assumption: five heartbeats",
  }),
  planInterval: duration({
    default: ms(200),
    min: ms(10),
    meaning: "How often the planner creates a DNS plan, even if nothing has changed.",
    source: "assumption; AWS's 2025 post-event summary says that new plans are created continually",
  }),
  endpoints: count({
    default: 30,
    min: 1,
    max: 10_000,
    meaning: "Number of DNS names that one plan covers, including the regional endpoint.",
    source: "assumption; AWS's 2025 post-event summary says that enactors update many endpoints",
  }),
  endpointsBeforeRegional: count({
    default: 10,
    meaning: "Number of endpoints that an enactor updates before the regional one.",
    source: "assumption",
  }),
  enactorRunInterval: duration({
    default: seconds(10),
    min: ms(10),
    meaning:
      "Interval between the runs of one DNS enactor. The enactors of different zones are staggered.",
    source: "assumption: a six-second run finishes before the next one starts",
  }),
  recordUpdateInterval: duration({
    default: ms(200),
    meaning: "Delay between an enactor's consecutive record updates.",
    source: "assumption: five changes per second, the per-account quota of the Route 53 API",
  }),
  enactorRequestTimeout: duration({
    default: ms(500),
    min: ms(10),
    meaning: "How long an enactor waits for a response before it retries the request.",
    source:
      "assumption; AWS's 2025 post-event summary says that the slow enactor retried each endpoint",
  }),
  retainedGenerations: count({
    default: 20,
    meaning:
      "Cleanup deletes DNS plans that are more than this many generations older than the one just applied.",
    source:
      "assumption: four seconds of plans; AWS's 2025 post-event summary says 'many generations'",
  }),
  dnsWriteLatency: duration({
    default: ms(5),
    meaning: "Time that the DNS service takes to make one change durable.",
    source: "assumption",
  }),
  operatorCheckInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often the operator checks whether the regional endpoint resolves.",
    source: "assumption",
  }),
  manualRepairDelay: duration({
    default: seconds(60),
    meaning:
      "Time from when the operator first sees the empty DNS record until it is restored manually.",
    source:
      "assumption: one minute represents the 2 h 37 min from 23:48 to 02:25 PDT (AWS's 2025 post-event summary)",
  }),
  ttl: duration({
    default: seconds(5),
    meaning: "DNS TTL: how long a connection pool caches addresses for new connections.",
    source: "assumption: short, so that a failed load balancer is quickly taken out of use",
  }),
  negativeTtl: duration({
    default: seconds(6),
    meaning: "Negative TTL: how long a connection pool caches a DNS response with no addresses.",
    source:
      "assumption: the 15 min from 02:25 to 02:40, scaled as 2 h 37 min is to 60 s (AWS's 2025 post-event summary)",
  }),
  dnsLookupTimeout: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How long a connection pool waits for a DNS lookup before it times out.",
    source: "assumption",
  }),
  connectionPoolSize: count({
    default: 20,
    max: 10_000,
    meaning: "Target number of open connections per pool.",
    source: "assumption",
  }),
  connectionLifetime: duration({
    default: seconds(15),
    meaning: "Mean lifetime of a connection.",
    source: "assumption; AWS's 2025 post-event summary says that open connections kept working",
  }),
  connectionLifetimeJitter: share({
    default: 0.3,
    meaning: "Jitter of the connection lifetime, as a fraction.",
    source: "assumption",
  }),
} as const;

/** The effective settings and the enabled injected bugs. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] };

export const configure = (changes: Partial<Config> = {}): Config => ({
  ...defaults(settings),
  bugs: [],
  ...changes,
});

export const getRegionalEndpointIndex = ({ endpoints, endpointsBeforeRegional }: Config): number =>
  Math.min(endpointsBeforeRegional, endpoints - 1);
