import { wholeFrom } from "../../../properties/generators/draw.ts";
import { poisson } from "../../../sim/client/arrivals.ts";
import { uniformKeys } from "../../../sim/client/keys.ts";
import { openLoop } from "../../../sim/client/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { drawNetwork } from "../../fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../fuzz/fuzz-scenario.ts";
import { dynamo } from "../dynamo.ts";

export const drawDynamoRun: FuzzGenerator = (random) => ({
  system: dynamo(),
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
    ...drawNetwork(random),
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 20 }),
    writes: 0.5,
    keys: uniformKeys({ keys: wholeFrom(random, 1, 4) }),
  }),
  duration: seconds(20),
});
