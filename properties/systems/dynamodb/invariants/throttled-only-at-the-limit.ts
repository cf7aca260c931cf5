import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { admissionSteps, usesAdmissionMode } from "../admission/admission-events.ts";
import { watchPartitions } from "../admission/partition-limits.ts";
import { mustAdmit } from "../admission/reference-bucket.ts";

/**
 * The converse of `partitions-within-limits`. Under global admission control (GAC), a partition may
 * use its full limit, and reads and writes have separate limits.
 */
export const throttledOnlyAtTheLimit = defineInvariant({
  name: "throttled-only-at-the-limit",
  label: "throttling starts only at the limit",
  aspect: "availability",
  violation: "requests throttled below the limit",
  statement:
    "A partition throttles a read or write only when it has reached its own read or write limit.",
  source: "ATC '22, §4.2; developer guide: limits of reads and writes are independent; claim H4",
  watches: [storageNode],
  subscriptions: [admissionSteps],
  appliesTo: usesAdmissionMode("gac"),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    return watchPartitions(world, ({ event, bucket, tokens }, { admission }) => {
      if (event.kind !== "refused" || admission !== "gac") return undefined;
      count();
      if (!mustAdmit(bucket, tokens)) return undefined;
      const { partition, demand } = event.of;
      return `throttled a ${tokens}-unit ${demand.kind} to ${partition}, which still had ${bucket.level.toFixed(1)} of its ${bucket.rate} units per second left`;
    });
  },
});
