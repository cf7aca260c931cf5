import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { admissionSteps, usesAdmissionMode } from "../admission/admission-events.ts";
import { watchPartitions } from "../admission/partition-limits.ts";
import { mayAdmit } from "../admission/reference-bucket.ts";

/**
 * In any window, a replica may serve the partition limit times the window length, plus one second
 * of burst, plus one request. The check uses a reference token bucket that charges each response
 * its actual cost.
 */
export const partitionsWithinLimits = defineInvariant({
  name: "partitions-within-limits",
  label: "partitions stay within throughput limits",
  aspect: "other",
  violation: "partition above its throughput limit",
  statement:
    "No replica serves more than the per-partition throughput limit, plus an assumed burst of one second's capacity and one request, regardless of the table's capacity.",
  source:
    "ATC '22, §4.2 (partition buckets are capped); developer guide: 3,000 and 1,000; claim H1",
  watches: [storageNode],
  subscriptions: [admissionSteps],
  appliesTo: usesAdmissionMode("static", "adaptive", "gac"),
  // Without admission control, no limit is enforced.
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    return watchPartitions(world, ({ event, bucket, tokens }) => {
      // A prepaid request, such as a transaction's commit, takes no tokens and is never throttled.
      if (event.kind !== "admitted" || tokens === 0) return undefined;
      count();
      if (mayAdmit(bucket, tokens)) return undefined;
      const { partition, demand } = event.of;
      return `admitted a ${tokens}-unit ${demand.kind} to ${partition}, which had only ${bucket.level.toFixed(1)} of its ${bucket.rate} units per second left`;
    });
  },
});
