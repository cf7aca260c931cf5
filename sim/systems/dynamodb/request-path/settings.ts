/** The settings of load balancers, request routers and metadata servers. */

import { ms, seconds, us } from "../../../kernel/time.ts";
import { choice, count, duration, share } from "../../../parts/settings/setting.ts";

export const requestPathSettings = {
  routerCpuTime: duration({
    default: ms(0.2),
    meaning: "CPU time that a request router spends per request, with authorization cached.",
    source: "assumption; ATC '22 gives no value",
  }),
  routerAttemptTimeout: duration({
    default: ms(300),
    min: us(100),
    meaning:
      "How long a request router waits for a replica before it considers it down and tries another.",
    source: "assumption: far above the slowest normal response, and below `routerDeadline`",
  }),
  routerRetryDelay: duration({
    default: ms(20),
    meaning: "How long a request router waits before it retries after a 'not the leader' response.",
    source: "assumption",
  }),
  routerDeadline: duration({
    default: ms(900),
    meaning:
      "Time after which a request router returns an error for a request that it could not route.",
    source: "assumption: just below the deadline of 1 s that availability uses",
  }),
  eventualReadsAtLeader: share({
    default: 1 / 3,
    meaning: "Fraction of eventually consistent reads that a request router sends to the leader.",
    source: "assumption: uniform over three storage replicas (ATC '22, §3: any replica)",
  }),
  routeCacheRefresh: choice({
    words: ["on-every-hit", "on-miss"],
    default: "on-every-hit",
    meaning:
      "Whether a request router refreshes a route on every cache hit, so that metadata load does not " +
      "depend on the cache hit rate, or only on a cache miss.",
    source: "ATC '22, §6.6; on-miss is the design before MemDS",
    caution: "With on-miss, cold caches can overload the metadata service.",
  }),
  routeCacheMissRate: share({
    default: 0.0025,
    meaning:
      "With routeCacheRefresh set to on-miss, the fraction of route cache lookups that find an expired entry.",
    source: "ATC '22, §6.6: a hit rate of about 99.75 %",
  }),
  routeCacheSize: count({
    default: 100_000,
    min: 1,
    meaning:
      "Maximum number of routes in a request router's cache. The oldest entry is evicted first.",
    source: "assumption: far more routes than a scenario's tables have",
  }),
  metadataHedgeDelay: duration({
    default: ms(5),
    meaning:
      "How long a request router waits for a metadata server before it sends a hedged request to another.",
    source:
      "assumption: several round trips between zones; hedging as in AWS, re:Invent 2025, DAT436",
  }),
  metadataCpuTime: duration({
    default: ms(0.3),
    meaning: "CPU time that a metadata server spends per lookup.",
    source: "assumption; ATC '22 gives no value",
  }),
  metadataPropagationDelay: duration({
    default: ms(50),
    meaning: "Median delay before a route change is propagated to all metadata servers.",
    source: "assumption; ATC '22, §6.6 says that changes reach all servers but gives no delay",
  }),
  metadataPropagationDelayP99: duration({
    default: ms(500),
    meaning: "The p99 delay before a route change is propagated to all metadata servers.",
    source: "assumption",
  }),
  metadataRetryInterval: duration({
    default: seconds(1),
    meaning:
      "How often a metadata server resends a route change to servers that have not acknowledged it.",
    source: "assumption: twice the p99 propagation delay",
  }),
  loadBalancerCpuTime: duration({
    default: ms(0.01),
    meaning: "CPU time that a load balancer spends per request or response.",
    source:
      "assumption: a round trip from client to router through it takes 0.4 ms, almost all in the network",
  }),
  loadBalancerFailoverTime: duration({
    default: seconds(3),
    min: ms(10),
    meaning: "Time without any response after which a client uses another zone's load balancer.",
    source: "assumption: DNS drops it within seconds; longer than `routerDeadline`",
  }),
  routerHealthTimeout: duration({
    default: ms(1_200),
    meaning:
      "Time after which a load balancer fails a request, or a router a transaction. A server that sent no response in that time is considered down.",
    source:
      "assumption: longer than `routerDeadline`, by which time a router has responded to every request",
  }),
  routerEjectionTime: duration({
    default: seconds(5),
    meaning:
      "How long a load balancer skips an unresponsive request router before each health check.",
    source: "assumption: the shortest health check interval of public load balancers",
  }),
} as const;
