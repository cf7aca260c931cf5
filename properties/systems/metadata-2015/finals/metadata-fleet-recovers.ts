import { at, type Duration, seconds, toSeconds } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineFinalCheck,
  type FinalCheck,
} from "../../../contracts/property.ts";
import {
  computeTimelyShare,
  countOutOfService,
  type Fleet,
  formatWholePercent,
  getMetadataFleet,
  isFinding,
  listDepartures,
  toSecondRange,
} from "./fleet-metrics.ts";
import { describeStormPhases } from "./storm-phases.ts";

/**
 * The share of servers that may be out of service. A few miss a renewal even without a retry storm.
 */
const maxOutOfServiceShare = 0.05;

interface RecoveryOptions {
  readonly disruption: {
    readonly from: Duration;
    readonly until: Duration;
  };
  /** The time allowed for recovery after the disruption ends. */
  readonly within: Duration;
  readonly until: Duration;
}

export const metadataFleetRecovers = (options: RecoveryOptions): FinalCheck =>
  defineFinalCheck({
    name: "metadata-fleet-recovers",
    label: "storage servers recover",
    aspect: "other",
    violation: "storage servers stayed out of service",
    statement: `From ${toSeconds(options.within)} s after the disruption, at least 95% of the storage servers are in service.`,
    source: "claim O3; AWS's 2015 post-event summary",

    check(world) {
      const fleet = getMetadataFleet(world);
      if (isFinding(fleet)) return fleet;
      const { disruption, within, until } = options;
      const deadline = (disruption.until + within) as Duration;
      if (deadline >= until || world.now < until)
        return createUnknownFinding("the run is too short to check recovery");
      const count = fleet.servers.length;
      const departureTimes = listDepartures(fleet).filter((instant) => instant <= until);
      const reason = summarizeOutage(fleet, departureTimes, options);
      const checkTimes = [deadline, ...departureTimes.filter((instant) => instant > deadline)];
      const violationTime = checkTimes.find(
        (instant) => countOutOfService(fleet, instant) > count * maxOutOfServiceShare,
      );
      if (violationTime === undefined) return { verdict: "holds", checked: count, reason };
      const message = `at ${toSeconds(deadline)} s, ${countOutOfService(fleet, deadline)} of ${counted(count, "server")} were out of service; ${reason}`;
      return {
        verdict: "broken",
        checked: count,
        reason: message,
        at: at(violationTime as Duration),
      };
    },
  });

function summarizeOutage(
  fleet: Fleet,
  departureTimes: readonly number[],
  { disruption, until }: RecoveryOptions,
): string {
  const share = (instant: number): number =>
    countOutOfService(fleet, instant) / fleet.servers.length;
  const peak = departureTimes.reduce((worst, instant) => Math.max(worst, share(instant)), 0);
  const timelyShareBefore = computeTimelyShare(fleet, toSecondRange(seconds(0), disruption.from));
  const timelyShareAtEnd = computeTimelyShare(
    fleet,
    toSecondRange((until - seconds(20)) as Duration, until),
  );
  return [
    `servers out of service: ${formatWholePercent(peak)} at the peak, ${formatWholePercent(share(until))} at the end`,
    timelyShareBefore === undefined || timelyShareAtEnd === undefined
      ? "no membership requests to compare"
      : `membership requests served in time: ${formatWholePercent(timelyShareBefore)} before the disruption, ${formatWholePercent(timelyShareAtEnd)} at the end`,
    describeStormPhases(fleet, disruption, until),
  ].join("; ");
}
