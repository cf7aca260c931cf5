/**
 * Adds the setting `firstLeader` to a DynamoDB system. It names the zone in which the first
 * partition's leader starts, so that a scenario can fail or isolate that zone on purpose.
 */

import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import { suggestNearest } from "../../../sim/parts/text/nearest.ts";
import { describeFirstLeader } from "../../../sim/systems/dynamodb/system.ts";

/** The value of the setting that leaves the placement unchanged. */
const defaultValue = "first";

export function withFirstLeaderSetting(
  system: SystemUnderTest,
  leaderZone?: string,
): SystemUnderTest {
  return {
    ...system,
    settings: [...system.settings, describeFirstLeader(leaderZone)],
    deploy(plan) {
      if (leaderZone === undefined) return system.deploy(plan);
      // With an offset of 0, the first partition's leader is in the first zone of the plan.
      const zones = rotateToFront(plan.zones, leaderZone);
      return system.deploy({ ...plan, zones, leaderOffset: 0 });
    },
    with: ({ firstLeader = leaderZone ?? defaultValue, ...otherSettings }) =>
      withFirstLeaderSetting(
        system.with(otherSettings) as SystemUnderTest,
        firstLeader === defaultValue ? undefined : firstLeader,
      ),
  };
}

const hasStorageNodes = (zone: Zone): boolean => zone.machines > 0;

function rotateToFront(zones: readonly Zone[], leaderZone: string): readonly Zone[] {
  const index = zones.findIndex((zone) => zone.name === leaderZone && hasStorageNodes(zone));
  if (index !== -1) return [...zones.slice(index), ...zones.slice(0, index)];
  const validNames = zones.filter(hasStorageNodes).map(({ name }) => name);
  throw new RangeError(
    `firstLeader is "${leaderZone}", which has no replica; ${suggestNearest(leaderZone, validNames)}`,
  );
}
