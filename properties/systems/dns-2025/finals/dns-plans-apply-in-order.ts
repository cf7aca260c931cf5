import { at, type Duration } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineFinalCheck } from "../../../contracts/property.ts";
import { buildDnsTimeline, formatLogTime, isFinding } from "./dns-timeline.ts";

/** An enactor applies DNS plans to records. */
export const dnsPlansApplyInOrder = defineFinalCheck({
  name: "dns-plans-apply-in-order",
  label: "DNS plans apply in order",
  aspect: "other",
  violation: "records replaced by older ones",
  statement: "A DNS plan never replaces a newer plan in an endpoint's record.",
  source:
    "claim O4; AWS's 2025 post-event summary (an enactor's check keeps older plans from being applied)",

  check(world) {
    const timeline = buildDnsTimeline(world);
    if (isFinding(timeline)) return timeline;
    if (timeline.dns.late.length === 0)
      return createUnknownFinding("no DNS enactor tried to apply an outdated plan");
    const { acts: checked, late } = timeline.dns;
    const applied = late.filter(({ isApplied }) => isApplied);
    const [first] = applied;
    if (first === undefined) {
      const times = late.length === 1 ? "once" : `${late.length} times`;
      const reason = `an enactor tried to apply an outdated plan ${times} and was rejected each time`;
      return { verdict: "holds", checked, reason };
    }
    const { by, endpoint, generation, newerPlan } = first;
    const reason =
      `at ${formatLogTime(first.at)}, ${by} replaced plan ${newerPlan} with the older plan ${generation} at endpoint ` +
      `${endpoint}; this happened ${counted(applied.length, "time")} in total`;
    return { verdict: "broken", checked, reason, at: at(first.at as number as Duration) };
  },
});
