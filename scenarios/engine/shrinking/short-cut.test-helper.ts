import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import minorityCut from "../../catalog/generated/network-partition.generated.ts";

/**
 * A short workload, with a network partition just long enough for a new leader to start serving.
 */
export const briefPartition = {
  ...minorityCut,
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.5,
    reads: "strong",
    keys: zipf({ keys: 20, exponent: 0.99 }),
  }),
  faults: [networkPartition({ groups: [["a"], ["b", "c"]], from: seconds(1), until: seconds(4) })],
  duration: seconds(5),
};
