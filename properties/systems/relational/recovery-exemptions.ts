/** The states from which only an operator can restore a primary. */

import { server } from "../../../sim/systems/relational/server.ts";
import type { ServerState } from "../../../sim/systems/relational/state.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { compareSyncKeys, isManagedByPatroni, listLockService } from "./sync-keys.ts";

export function explainNoRecovery(run: RunConditions): string | undefined {
  const states = run.world.instancesOf(server).map(({ state }) => state);
  if (states.length === 0 || states.some(({ primaryState }) => primaryState?.isOpen))
    return explainLyingDisk(run);
  const { config, servers } = states[0]!.setup;
  const { synchronousStandbys, synchronousMode, maximumLagOnFailover } = config;
  const withData = states.filter(({ isWitness }) => !isWitness);
  const isManaged = isManagedByPatroni(config);
  const lostKey = isManaged ? explainLostSyncKey(states) : undefined;
  if (lostKey !== undefined) return lostKey;
  if (!isManaged && synchronousStandbys >= withData.length)
    return "there are fewer standbys than synchronousStandbys requires";
  const emptyServerCount = withData.filter(({ hasAllData }) => !hasAllData).length;
  const maySyncCopiesBeLost =
    !isManaged &&
    synchronousMode &&
    synchronousStandbys > 0 &&
    emptyServerCount > synchronousStandbys;
  if (2 * emptyServerCount >= states.length || maySyncCopiesBeLost) {
    return "too many servers restarted with empty disks, so an operator must restore the database";
  }
  const eligible = withData.filter(
    ({ self, hasAllData }) =>
      hasAllData && !servers.some((each) => each.address === self && each.isNeverPromoted),
  );
  if (
    emptyServerCount > 0 &&
    (eligible.length === 0 || eligible.length + emptyServerCount < withData.length)
  ) {
    return "after a lost disk, only a server that is never promoted may have all commits";
  }
  const maxLogBytes = Math.max(...states.map(({ lock }) => lock.bytes));
  if (
    eligible.some(({ wal }) => maxLogBytes - wal.bytes > maximumLagOnFailover) &&
    run.marks.has("lags-too-far-behind") &&
    emptyServerCount > 0
  ) {
    return "a server lost its disk and the standbys lag by more than maximumLagOnFailover";
  }
  return explainLyingDisk(run);
}

function explainLostSyncKey(states: readonly Readonly<ServerState>[]): string | undefined {
  const members = listLockService(states[0]!.setup);
  const holders = states.filter(
    ({ self, storedSyncKey, hasAllData }) =>
      hasAllData && storedSyncKey && members.some(({ address }) => address === self),
  );
  if (2 * holders.length <= members.length)
    return "most of the lock service lost its disks, and with them the /sync key";
  const keys = states.flatMap(({ syncKey }) => syncKey ?? []).sort(compareSyncKeys);
  const { leader, standbys, count } = keys.at(-1)!;
  const isIntact = (name: string) =>
    states.some(({ self, hasAllData }) => self === name && hasAllData);
  if (isIntact(leader) || standbys.filter(isIntact).length > standbys.length - count)
    return undefined;
  return "the primary lost its disk while no synchronous standby was certain to have its commits, so only a manual failover is possible, which can lose them";
}
