import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Recorder } from "../../../contracts/system-checks.ts";

/** Counts the data that is copied to new replicas and is simulated only by its size. */
export function recordBulkBytes(loadEnds: number): Recorder {
  let value = 0;
  return {
    observer: {
      watches: [replica],
      subscriptions: [subscribe(replica, { sends: ["join-part"] })],
      onStep(step, { now }) {
        if (now > loadEnds) return;
        for (const effect of step.by(replica)?.effects ?? []) {
          if (effect.kind !== "send" || effect.message.kind !== "join-part") continue;
          value += effect.bytes;
          for (const [key, item] of effect.message.items) value -= key.length + item.bytes;
        }
      },
    },
    measures: () => (value > 0 ? { bulkBytes: { value, unit: "bytes" } } : {}),
  };
}
