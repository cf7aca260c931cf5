import { crash, crashFault } from "../../../sim/faults/crash.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import { count, type Values } from "../../../sim/parts/settings/setting.ts";
import { exactEstimate } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";
import type { ScheduledRequest } from "./client.ts";
import { nodeName, runNodes } from "./run.ts";

const source = "Cassandra manual, hints";

const settings = {
  written: count({
    default: 12_500_000,
    min: 1_000,
    max: 20_000_000,
    meaning: "Bytes written per second while a node is down. The default is 100 Mbit/s.",
    source,
  }),
  throttle: count({
    default: 1_048_576,
    min: 1_000_000,
    meaning: "hinted_handoff_throttle: bytes of hints replayed per second after the node returns.",
    source,
  }),
};

type Config = Values<typeof settings>;

/** Length of the period in which the node misses writes. */
const missedWritePeriod = seconds(2);

/** Two Cassandra nodes with default timers, one of which is down. */
export const hintReplay: Model<typeof settings, Duration | undefined> = {
  name: "hint-replay",
  about: "hinted handoff of the writes that a Cassandra node missed while it was down",
  usualSamples: 100,
  settings,
  measured: [],
  run: measureReplayTime,
  measures: {
    replay: {
      about: "hint replay time, as a multiple of the outage length",
      unit: "",
      of: (length) =>
        length === undefined ? undefined : exactEstimate(length / missedWritePeriod),
    },
  },
};

/**
 * Measures how long the throttle takes for all hints. The first hint does not wait, so N hints
 * show N - 1 intervals. Returns undefined if some never arrive, or if there is no interval.
 */
function measureReplayTime(
  { written, throttle }: Config,
  { samples, seed }: SampleOptions,
): Duration | undefined {
  const crashed = nodeName(2);
  const bytes = Math.round((written * missedWritePeriod) / 1_000_000 / samples);
  const arrived = new Set<string>();
  let [firstSentAt, lastReceivedAt] = [Number.POSITIVE_INFINITY, 0];
  const observer: Observer = {
    onMessage({ message, fate, sentAt, now }) {
      if (message.kind !== "hint" || fate !== "delivered") return;
      arrived.add((message as unknown as { readonly key: string }).key);
      firstSentAt = Math.min(firstSentAt, sentAt);
      lastReceivedAt = Math.max(lastReceivedAt, now);
    },
  };
  runNodes({
    seed,
    nodes: 2,
    changes: { replicationFactor: 2, hintedHandoffThrottle: throttle },
    until: seconds(120),
    steps: ([to]) =>
      Array.from({ length: samples }, (_, index): ScheduledRequest => {
        const request = index as RequestId;
        const base = { key: `key-${index}`, request, condition: undefined };
        return {
          at: Math.round(seconds(30) + (index * missedWritePeriod) / samples) as Duration,
          to: to!,
          request: { ...base, kind: "put", value: 1, bytes, consistency: "ONE" },
        };
      }),
    faults: [crashFault(crash({ machine: crashed, from: seconds(20), until: seconds(40) }))],
    observers: [observer],
  });
  if (arrived.size < samples || samples < 2) return undefined;
  return Math.round(((lastReceivedAt - firstSentAt) * samples) / (samples - 1)) as Duration;
}
