/** The storage machine of every database. All of its values are assumptions. */

import { lognormal } from "../../kernel/random/distribution.ts";
import { type Duration, ms, seconds, us } from "../../kernel/time.ts";
import { parseNonNegative } from "../text/number-syntax.ts";
import { count, duration, type Setting, type Values } from "./setting.ts";

/** The latency of a flushed append on a disk with power-loss protection. */
export const flushLatency = lognormal({ median: ms(0.1), p99: ms(0.8) });

const bytesPerUnit: Readonly<Record<string, number>> = { K: 1e3, M: 1e6, G: 1e9 };

const diskBandwidth: Setting<number> = {
  default: 500_000_000,
  meaning: "Write bandwidth of a storage node's disk, or unlimited. 1MB is 1,000,000 bytes.",
  source: "assumption: one SSD",
  unit: "text",
  format: (value) => (value === 0 ? "unlimited" : `${value / 1e6}MB/s`),
  parse(input) {
    if (input === "unlimited") return { value: 0 };
    const [, amount = "", unit = ""] = /^(\S+) ?([KMG])B\/s$/.exec(input) ?? [];
    const value = Math.round((parseNonNegative(amount) ?? 0) * bytesPerUnit[unit]!);
    return value > 0 && Number.isFinite(value)
      ? { value }
      : { expected: "a bandwidth such as 125MB/s (at least 1B/s), or unlimited" };
  },
};

export const capacitySettings = {
  nodeCpuTimePerRequest: duration({
    default: us(50),
    max: seconds(1),
    meaning: "CPU time that a storage node spends per request of a client or coordinator.",
    source: "assumption: 20,000 requests per second per core",
  }),
  nodeCores: count({
    default: 1,
    min: 1,
    max: 1_024,
    meaning: "Number of requests that a storage node's CPU serves at once.",
    source: "assumption",
  }),
  diskBandwidth,
};

/** For a database whose latencies already cover the work of a lightly loaded node. */
export const machineSettings = {
  ...capacitySettings,
  includedBacklog: duration({
    default: ms(1),
    meaning: "CPU or disk work that adds no delay. With 0s, all work adds delay.",
    source: "assumption: network and flush latencies include the work of a lightly loaded node",
  }),
};

export const describeMachine = (
  config: Values<typeof capacitySettings> & { readonly includedBacklog?: Duration },
) => ({
  flush: flushLatency,
  diskBandwidth: config.diskBandwidth,
  ...(config.nodeCores > 1 && { cores: config.nodeCores }),
  ...(config.includedBacklog && { includedBacklog: config.includedBacklog }),
});

/** Creates the `serviceTime` of a role for which these kinds of message are requests. */
export const chargeRequests =
  <Message extends { readonly kind: string }>(...kinds: readonly Message["kind"][]) =>
  ({ kind }: Message, { config }: { readonly config: Values<typeof capacitySettings> }) =>
    kinds.includes(kind) ? config.nodeCpuTimePerRequest : (0 as Duration);
