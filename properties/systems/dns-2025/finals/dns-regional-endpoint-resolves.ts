import { at, type Duration } from "../../../../sim/kernel/time.ts";
import { createUnknownFinding, defineFinalCheck } from "../../../contracts/property.ts";
import {
  buildDnsTimeline,
  describeOutagePhases,
  isFinding,
  isRaceUntested,
} from "./dns-timeline.ts";

/** If the regional record was ever empty, the reason lists the phases of the outage. */
export const dnsRegionalEndpointResolves = defineFinalCheck({
  name: "dns-regional-endpoint-resolves",
  label: "regional endpoint resolves",
  aspect: "other",
  violation: "the regional endpoint had no address",
  statement: "The regional endpoint always resolves to an address.",
  source: "claim O4; AWS's 2025 post-event summary",

  check(world) {
    const timeline = buildDnsTimeline(world);
    if (isFinding(timeline)) return timeline;
    if (isRaceUntested(timeline)) {
      return createUnknownFinding(
        "no DNS enactor was late: every update replaced an older plan with a newer one",
      );
    }
    const { acts, empty } = timeline.dns;
    const reason = describeOutagePhases(timeline);
    const [outage] = empty;
    if (outage === undefined) return { verdict: "holds", checked: acts, reason };
    const from = at(outage.from as number as Duration);
    return { verdict: "broken", checked: acts, reason, at: from };
  },
});
