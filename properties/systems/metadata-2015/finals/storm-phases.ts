import { type Duration, toSeconds } from "../../../../sim/kernel/time.ts";
import { countOutOfService, type Fleet, listDepartures } from "./fleet-metrics.ts";

export function describeStormPhases(
  fleet: Fleet,
  disruption: { readonly from: Duration; readonly until: Duration },
  until: Duration,
): string {
  return [
    `${formatTime(disruption.from)} network outage until ${formatTime(disruption.until)}`,
    ...describeRequestPeak(fleet, toSeconds(disruption.from), toSeconds(until)),
    ...describeAbsences(fleet, until),
  ].join("; ");
}

/**
 * Describes the second with the most requests, and the time from which no request was served in
 * time. `requestsPerSecond` counts a server's requests in each second, and `answered` counts those that got a
 * response in time.
 */
function describeRequestPeak({ servers }: Fleet, from: number, until: number): readonly string[] {
  const seconds = Array.from({ length: Math.max(0, until - from) }, (_, index) => from + index);
  const countRequests = (second: number): number =>
    sumCounts(servers.map(({ state }) => state.requestsPerSecond[second]));
  const countResponses = (second: number): number =>
    sumCounts(servers.map(({ state }) => state.answered[second]));
  const busiest = seconds.reduce(
    (peakTime, each) => (countRequests(each) > countRequests(peakTime) ? each : peakTime),
    from,
  );
  if (countRequests(busiest) === 0) return [];
  const peak = `${busiest} s membership requests peak at ${countRequests(busiest)} per second`;
  const lastAnswered = seconds.findLast(
    (second) => countRequests(second) > 0 && countResponses(second) > 0,
  );
  const lastRequested = seconds.findLast((second) => countRequests(second) > 0);
  if (lastAnswered === lastRequested) return [peak];
  const since = lastAnswered === undefined ? from : lastAnswered + 1;
  return [peak, `from ${since} s on, every membership request times out`];
}

function describeAbsences(fleet: Fleet, until: Duration): readonly string[] {
  const departureTimes = listDepartures(fleet).filter((instant) => instant <= until);
  if (departureTimes.length === 0) return ["no server leaves service"];
  const peakTime = departureTimes.reduce((worst, each) =>
    countOutOfService(fleet, each) > countOutOfService(fleet, worst) ? each : worst,
  );
  const count = `${countOutOfService(fleet, peakTime)} of ${fleet.servers.length}`;
  const returnTimes = fleet.servers.flatMap(({ state }) =>
    state.absences.flatMap((absence) => absence.until ?? []),
  );
  const outOfService = countOutOfService(fleet, until);
  return [
    `${formatTime(departureTimes[0]!)} first server out of service`,
    `${formatTime(peakTime)} peak of ${count} servers out of service`,
    outOfService > 0
      ? `${formatTime(until)} still ${outOfService} out of service`
      : `${formatTime(Math.max(...returnTimes))} last server back in service`,
  ];
}

const sumCounts = (counts: readonly (number | undefined)[]): number =>
  counts.reduce<number>((sum, count) => sum + (count ?? 0), 0);

const formatTime = (instant: number): string => `${Number(toSeconds(instant).toFixed(3))} s`;
