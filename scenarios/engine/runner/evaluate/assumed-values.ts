/** Finds the defaults of the system and network that are assumed, and that decide a run's results. */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { OutageFacts } from "../../../../properties/results/incident.ts";
import { assumedRoundTrips } from "../../../../sim/parts/replication/region.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import type { Assembled } from "../prepare/assemble.ts";

/** A shorter phase, such as the first commit of a new leader, does not decide an outage. */
const minPhaseShare = 0.1;

export function findAssumedValues(
  {
    outage,
    localOutage,
    throttling = [],
  }: Pick<CaseFacts, "outage" | "localOutage" | "throttling">,
  assembled: Assembled,
): Pick<CaseFacts, "assumedValues"> {
  const { system, userSettings = [] } = assembled;
  const { failover: phases = {}, backPressure = [] } =
    getSystemChecks(system).assumedSettings ?? {};
  const isDefault = (name: string): boolean =>
    system.settings.some(
      (each) =>
        hasName(each, name) && each.isDefault && !userSettings.some((set) => hasName(each, set)),
    );
  const failover = Object.entries(phases)
    .filter(([reason, name]) => isLongPhase(outage ?? localOutage, reason) && isDefault(name))
    .map(([, name]) => name);
  const hasBackPressure = throttling.some(({ affects }) => affects === "back-pressure");
  const regionRoundTrips = listAssumedRoundTrips(assembled);
  const assumedValues = {
    ...(failover.length > 0 && { failover }),
    ...(hasBackPressure && backPressure[0] && backPressure.every(isDefault) && { backPressure }),
    ...(regionRoundTrips.length > 0 && { regionRoundTrips }),
  };
  return Object.keys(assumedValues).length > 0 ? { assumedValues } : {};
}

function isLongPhase(outage: OutageFacts | undefined, reason: string): boolean {
  const length = (outage?.causes ?? [])
    .filter((cause) => cause.reason === reason)
    .reduce((sum, { from, until }) => sum + until - from, 0);
  return length > 0 && length >= minPhaseShare * (outage!.until - outage!.from);
}

/** Compares the delays by identity, because a user who chooses 75 ms has not left it to the default. */
function listAssumedRoundTrips({ network, deployment }: Assembled): readonly number[] {
  const { pairs, acrossZones } = network;
  if (pairs === undefined && !assumedRoundTrips.has(acrossZones)) return [];
  const zones = [...new Set(deployment.machines.map(({ zone }) => zone))];
  const delays = zones.flatMap((from) =>
    zones.filter((to) => to !== from).map((to) => pairs?.[`${from}>${to}`] ?? acrossZones),
  );
  return [...assumedRoundTrips]
    .filter(([delay]) => delays.includes(delay))
    .map(([, roundTrip]) => roundTrip);
}
