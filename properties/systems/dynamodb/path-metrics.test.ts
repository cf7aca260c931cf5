import test from "ava";
import type { MessageRecord } from "../../../sim/kernel/observer.ts";
import type { Address, AnyMessage } from "../../../sim/kernel/role.ts";
import { at, seconds } from "../../../sim/kernel/time.ts";
import { computePathMetrics } from "./path-metrics.ts";
import { recordPath } from "./recorders/path-recorder.ts";

const marks = new Map([
  ["cache-hit", 3],
  ["cache-miss", 1],
]);

interface Sent extends AnyMessage {
  readonly request?: unknown;
  readonly partition?: string;
}

/** Returns the metric values of a run in which these messages arrive one second apart. */
function measurePath(
  messages: readonly (readonly [from: string, to: string, message: Sent])[],
  loadEnds = 100,
) {
  const path = recordPath(at(seconds(loadEnds)));
  messages.forEach(([from, to, message], second) => {
    const now = at(seconds(second));
    const places = { from: from as Address, to: to as Address };
    const record: MessageRecord = {
      ...places,
      sentAt: now,
      now,
      message,
      fate: "delivered",
      event: second,
    };
    path.observer.onMessage?.(record);
  });
  const measures = computePathMetrics(path.traffic(), marks);
  return Object.fromEntries(Object.entries(measures).map(([name, { value }]) => [name, value]));
}

const put = (request: number): Sent => ({ kind: "put", request });
const forward = (request: number, partition: string): Sent => ({
  kind: "forward",
  request: put(request),
  partition,
});

const there = (request: number, partition: string) =>
  [
    ["client-a-1", "balancer-a", put(request)],
    ["balancer-a", "router-a-1", put(request)],
    ["router-a-1", "storage-a-1", forward(request, partition)],
    ["storage-a-1", `${partition}@storage-a-1`, forward(request, partition)],
  ] as const;

const back = [
  ["p@storage-a-1", "storage-a-1", { kind: "done" }],
  ["storage-a-1", "router-a-1", { kind: "done" }],
  ["router-a-1", "balancer-a", { kind: "done" }],
  ["balancer-a", "client-a-1", { kind: "done" }],
] as const;

test("a request takes six network messages and one hop; messages within a machine are not counted", (t) => {
  t.like(measurePath([...there(1, "p"), ...back]), {
    hopsPerRequest: 1,
    secondHopShare: 0,
    messagesPerRequest: 6,
    metadataLookupsPerRequest: 0,
    cacheHitShare: 0.75,
    partitionsWritten: 1,
    busiestPartitionWriteShare: 1,
  });
});

test("a request sent to the wrong replica first takes two more messages", (t) => {
  const wrong = [
    ["storage-a-1", "router-a-1", { kind: "not-leader" }],
    ["router-a-1", "storage-b-1", forward(1, "p")],
  ] as const;
  t.like(measurePath([...there(1, "p"), ...wrong, ...back, ...there(2, "q"), ...back]), {
    hopsPerRequest: 1.5,
    secondHopShare: 0.5,
    messagesPerRequest: 7,
    partitionsWritten: 2,
    busiestPartitionWriteShare: 2 / 3,
  });
});

test("route lookups and replication messages are counted separately", (t) => {
  const beside = [
    ["router-a-1", "metadata-a", { kind: "look-up" }],
    ["p@storage-a-1", "p@storage-b-1", { kind: "append" }],
    ["p@storage-b-1", "p@storage-a-1", { kind: "append-ack" }],
  ] as const;
  t.like(measurePath([...there(1, "p"), ...beside, ...back, ...there(2, "p")]), {
    metadataLookupsPerRequest: 0.5,
    metadataLookupsPerSecond: 1 / 11,
    replicationMessagesPerWrite: 1,
  });
});

test("traffic after the workload is ignored, and a run without a fleet has no path metrics", (t) => {
  t.like(measurePath([...there(1, "p"), ...back], 3), { messagesPerRequest: 3 });
  t.deepEqual(measurePath([]), {});
});
