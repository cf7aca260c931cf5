/** Counts the messages that carry requests from clients to replicas and back. */

import type { MessageRecord, Observer } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { RecentMap } from "../../../../sim/parts/collections/recent-map.ts";
import type { Forward } from "../../../../sim/systems/dynamodb/messages/routing.ts";
import { getHostAddress } from "../../../../sim/systems/dynamodb/tables.ts";

/** Counts of the messages delivered between machines during the workload. */
export interface PathTraffic {
  /** Client attempts that reached the system. */
  readonly attempts: number;
  /** All messages from client to replica and back, including misrouted ones. */
  readonly messages: number;
  /** Requests sent from a router to a replica. A misrouted request and its retry count as two. */
  readonly forwards: number;
  /**
   * Requests that a router sent to more than one replica, not counting pages that span several
   * partitions.
   */
  readonly secondHops: number;
  readonly lookUps: number;
  /** Appends, their acknowledgments, and commit notices. */
  readonly replication: number;
  /** Writes sent to each partition. */
  readonly writes: ReadonlyMap<string, number>;
  /** The time from the first attempt to the last. */
  readonly seconds: number;
}

export interface PathRecorder {
  readonly observer: Observer;
  traffic(): PathTraffic;
}

/** The number of requests to remember. It far exceeds the number that can be in flight. */
const maxTrackedRequests = 1 << 15;

/** Counts the messages delivered up to `loadEnds`, the time at which the workload ends. */
export function recordPath(loadEnds: SimTime): PathRecorder {
  const counts = { attempts: 0, messages: 0, forwards: 0, secondHops: 0, lookUps: 0 };
  let replication = 0;
  const writes = new Map<string, number>();
  const hops = new RecentMap<number, { readonly router: Address; readonly hop: number }>(
    maxTrackedRequests,
  );
  let firstAttemptTime: SimTime | undefined;
  let lastAttemptTime = 0;
  /** A request with a higher ID is new, so it needs no lookup in `hops`. */
  let maxRequestId = -1;
  const onForward = (router: Address, { request, partition }: Forward): void => {
    counts.forwards += 1;
    const previous = request.request > maxRequestId ? undefined : hops.get(request.request);
    maxRequestId = Math.max(maxRequestId, request.request);
    // A read that a load balancer resends through another router starts a new path.
    const hop = previous?.router === router ? previous.hop + 1 : 1;
    hops.set(request.request, { router, hop });
    if (hop === 2) counts.secondHops += 1;
    if (partition === undefined || !writeKinds.has(request.kind)) return;
    writes.set(partition, (writes.get(partition) ?? 0) + 1);
  };
  const onMessage = ({ fate: deliveryOutcome, now, from, to, message }: MessageRecord): void => {
    if (deliveryOutcome !== "delivered" || now > loadEnds) return;
    const { kind } = message;
    const category = categories.get(kind);
    if (category === undefined || isWithinMachine(from, to)) return;
    if (category === "lookup") counts.lookUps += 1;
    else if (category === "replication") replication += 1;
    else {
      counts.messages += 1;
      if (kind === "forward") onForward(from, message as Forward);
      else if (category === "request" && from.startsWith("client-")) {
        counts.attempts += 1;
        firstAttemptTime ??= now;
        lastAttemptTime = now;
      }
    }
  };
  return {
    observer: { onMessage },
    traffic: () => ({
      ...counts,
      replication,
      writes,
      seconds: (lastAttemptTime - (firstAttemptTime ?? lastAttemptTime)) / 1_000_000,
    }),
  };
}

/** Compares the addresses' last characters first, which avoids extracting most host names. */
const isWithinMachine = (from: Address, to: Address): boolean =>
  from.charCodeAt(from.length - 1) === to.charCodeAt(to.length - 1) &&
  getHostAddress(from) === getHostAddress(to);

const writeKinds = new Set(["put", "update", "delete"]);
const kindsByCategory = {
  lookup: ["look-up"],
  replication: ["append", "append-ack", "append-refused", "commit-notice"],
  request: [...writeKinds, "get", "query", "scan"],
  path: ["forward", "done", "rejected", "failed", "not-leader", "wrong-partition"],
};
const categories = new Map(
  Object.entries(kindsByCategory).flatMap(([category, kinds]) =>
    kinds.map((kind) => [kind, category as keyof typeof kindsByCategory] as const),
  ),
);
