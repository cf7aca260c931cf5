import { ms } from "../../sim/kernel/time.ts";
import { mapDeployment } from "../engine/overrides/map-deployment.ts";
import type { Case } from "../engine/scenario.ts";

/** A program's `setImmediate` waited 1 ms, and its clients did not look for the leader. */
export const withEarlierProgram = (each: Case): Case => ({
  ...each,
  system: mapDeployment(each.system, ({ entryFailover, placements, ...deployment }) => ({
    ...deployment,
    ...(entryFailover?.healthCheck && { entryFailover }),
    placements: placements.map((it) =>
      it.role.readOpaqueState
        ? { ...it, setup: { ...Object(it.setup), immediateDelay: ms(1) } }
        : it,
    ),
  })),
});
