/** Names the likely causes of a run's stale reads. */

import { isWrite } from "../../../sim/client/history.ts";
import { joinAlternatives } from "../../../sim/parts/text/alternatives.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { explainWeakLevel } from "../../contracts/read-checks.ts";
import { resolveReadLevel } from "../../contracts/setup-checks.ts";
import {
  describeTimestampOrder,
  explainResurrection,
  explainRingChange,
  explainTtl,
  explainWeakReads,
} from "./exemptions.ts";

/** Reads that overlap the writes return the newest timestamp, which need not be the latest write. */
export function findStalenessCause(run: RunConditions): string {
  const hasWipe = run.faults.some(({ kind }) => kind === "wipe");
  const lostCopy = hasWipe ? "a replica lost its disk" : "a crashed replica lost an unsynced write";
  return (
    joinAlternatives([explainRingChange(run), explainWeakReads(run, false)]) ||
    joinAlternatives([
      run.history.operations.some((each) => isWrite(each) && each.phase === "load") &&
        describeTimestampOrder(run),
      explainWeakReads(run) && lostCopy,
      explainTtl(run),
      explainResurrection(run),
    ]) ||
    describeTimestampOrder(run)
  );
}

/** A quorum looks strong, so the reason names what can make its reads stale without a fault. */
export function explainWeakRead(level: string, settings: RunConditions["settings"]): string {
  const reason = explainWeakLevel(level, settings);
  const isQuorum = /QUORUM$|^ALL$/.test(resolveReadLevel(level, settings));
  return isQuorum && settings.clockError !== "0s"
    ? `${reason}, for example through the assumed clockError=${settings.clockError}`
    : reason;
}
