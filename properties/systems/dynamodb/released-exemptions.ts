/** What releases up to 0.7.0 excused instead of running on. It applies only to their replays. */

import { predates } from "../../../sim/kernel/model-version.ts";
import type { Exemption } from "../../checks/exemptions/item-exemptions.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { getConvergenceDueTime } from "./background-work.ts";
import { blockedFinalReads } from "./exemptions.ts";
import { dynamodbTiming } from "./timing.ts";

/** A replica measures its timeouts on its own clock, so a step backward postpones its recovery. */
export function findPostponedRecovery({ faults, settings }: RunConditions): number {
  const { failover, recovery } = dynamodbTiming(settings);
  const ends = faults.flatMap((fault) =>
    fault.kind === "clock-jump" && fault.machine.startsWith("storage-") && -fault.by > failover
      ? fault.from - fault.by + recovery
      : [],
  );
  return Math.max(...ends);
}

export const releasedLateReplica: Exemption = (run) =>
  predates(run.modelVersion, "0.8.0") &&
  run.world.now < findPostponedRecovery(run) &&
  run.world.now >= getConvergenceDueTime(run)
    ? "a clock stepped so far back that a replica's timeouts had not expired when the run ended"
    : undefined;

/** 0.7.0 also excused the final reads, GSIs and streams, which wait for a group to recover. */
export const releasedLateGroup: Exemption = (run) =>
  run.modelVersion === "0.7.0" ? releasedLateReplica(run) : undefined;

export const releasedBlockedReads: Exemption = (run) =>
  predates(run.modelVersion, "0.8.0") ? blockedFinalReads(run) : undefined;
