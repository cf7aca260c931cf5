import { toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../contracts/property.ts";
import { assessDurability } from "../../history-analysis/durability.ts";
import { classifyFinalReads } from "./recovers-after-healing.ts";

export const acknowledgedWritesSurvive = defineHistoryCheck({
  needsAudit: true,
  name: "acknowledged-writes-survive",
  label: "acknowledged writes survive",
  aspect: "loss",
  violation: { noun: "write", predicate: "lost" },
  statement: "No acknowledged write is rolled back, or missing after all faults have healed.",
  source: "ATC '22, §5.1 (durability); claims W2, F1",

  check(history) {
    const {
      acknowledged,
      readBack,
      preloaded,
      items,
      lost,
      undecided,
      unread: missed,
    } = assessDurability(history);
    const [checked, unchecked] = [readBack + preloaded, acknowledged - readBack];
    const preloadNote = preloaded === 0 ? "" : ` and ${counted(preloaded, "preloaded item")}`;
    const first = lost[0];
    if (first === undefined) {
      const unread = classifyFinalReads(history).failed.length;
      if (unread > 0) {
        const reason = `${counted(unread, "item")} could not be read at the end of the run`;
        return { verdict: "unknown", checked, reason, isIncomplete: true };
      }
      if (undecided > 0) {
        const reason = `a fault may have destroyed every copy of up to ${counted(undecided, "write")} that later writes replaced`;
        return { verdict: "unknown", checked, reason };
      }
      const uncheckedNote =
        unchecked === 0 ? "" : `; ${counted(unchecked, "write")} could not be checked`;
      if (checked === 0)
        return createUnknownFinding(`no acknowledged write was read back${uncheckedNote}`);
      const missedNote =
        missed === 0 ? "" : `; the final reads missed ${missed} that a replica still has`;
      const reason = `${counted(readBack, "acknowledged write")} to ${counted(items, "key")}${preloadNote}, none rolled back or missing${uncheckedNote}${missedNote}`;
      return { verdict: "holds", checked, reason };
    }
    const evidence = first.isCounter
      ? `the final value of ${first.key} lacks updates, but does not show which ones`
      : `the first was r${first.request} to ${first.key}, acknowledged at ${toSeconds(first.completed ?? first.invoked)} s`;
    return {
      verdict: "broken",
      checked,
      count: lost.length,
      reason: `lost ${lost.length} ${preloaded === 0 ? "of" : "among"} ${counted(readBack, "acknowledged write")}${preloadNote}; ${evidence}`,
      ...(first.completed === undefined ? {} : { at: first.completed }),
      operations: lost.slice(0, 10).map(({ request }) => request),
    };
  },
});
