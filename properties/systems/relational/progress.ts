import { server } from "../../../sim/systems/relational/server.ts";
import type { ServerState } from "../../../sim/systems/relational/state.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";
import { isMajority } from "../../history-analysis/rules/majority.ts";
import { compareSyncKeys, isManagedByPatroni, listLockService } from "./sync-keys.ts";

type States = readonly Readonly<ServerState>[];

export const relationalProgress = defineProgressGuarantee({
  scope:
    "Needs a majority of the lock service, the standbys that commits wait for, and the primary or a standby that Patroni may promote: one without nofailover, within maximum_lag_on_failover, and certain to have every synchronous commit. Transaction ID wraparound stops writes regardless, and without deadlock detection, a write can time out on a locked row. Patroni keeps a primary that can renew the leader lock, even if clients cannot reach it (Patroni documentation, DCS Failsafe Mode).",
  inspectCore(run, core, { connects, delivers }) {
    // Without fencing, a primary keeps renewing its lock even if no response arrives.
    const renewsAt = run.settings.fencing === "off" ? delivers : connects;
    const servers = run.world.instancesOf(server);
    for (const { machine, state } of servers) {
      if (core.has(machine) || state.primaryState === undefined) continue;
      const voters = listLockService(state.setup);
      const reached = voters.filter((it) =>
        renewsAt(machine, run.world.at(it.address)?.machine ?? ""),
      );
      if (isMajority(reached.length, voters.length))
        return `the primary ${machine} keeps its lock across a partial partition`;
    }
    const states = servers.flatMap(({ machine, state }) =>
      core.has(machine) && state.hasAllData ? state : [],
    );
    // An undetected deadlock keeps its rows locked until the lock timeout.
    const mayDeadlock =
      run.settings.deadlockDetection === "off" &&
      run.history.operations.some(({ kind }) => kind === "transaction");
    return (
      explainNoQuorum(states) ??
      explainLyingDisk(run) ?? {
        findPartition: ({ error }) =>
          error === "out-of-transaction-numbers" || (mayDeadlock && error === "time-out")
            ? undefined
            : "",
      }
    );
  },
});

function explainNoQuorum(states: States): string | undefined {
  const isHealthy = (address: string) => states.some(({ self }) => self === address);
  const voters = states[0] ? listLockService(states[0].setup).map(({ address }) => address) : [];
  if (!isMajority(voters.filter(isHealthy).length, voters.length))
    return "the lock service has no majority";
  const { config, servers } = states[0]!.setup;
  const { synchronousStandbys, synchronousModeStrict, synchronousMode } = config;
  const withData = states.filter(({ isWitness }) => !isWitness);
  const awaited = isManagedByPatroni(config) ? Number(synchronousModeStrict) : synchronousStandbys;
  if (withData.length <= awaited) return "too few database servers are left to commit";
  const key = states
    .flatMap(({ syncKey }) => syncKey ?? [])
    .sort(compareSyncKeys)
    .at(-1);
  const countMissing = (candidate: States[number]) =>
    countWithData(servers) - countWithData(listConsenting(candidate));
  const hasEveryCommit = (candidate: States[number], self = candidate.self) =>
    key === undefined
      ? !synchronousMode ||
        synchronousStandbys === 0 ||
        countMissing(candidate) <= synchronousStandbys
      : key.leader === self ||
        (key.standbys.includes(self) &&
          key.standbys.filter((it) => !isHealthy(it)).length < key.count);
  const maxBytes = Math.max(...states.map(({ lock }) => lock.bytes));
  // Without a /sync key, a longer log may hold a commit, even on a server that is never promoted.
  const listConsenting = (candidate: States[number]) =>
    states.filter((it) => key !== undefined || it.isWitness || !hasLongerLog(it, candidate));
  const isEligible = (state: States[number]) =>
    hasEveryCommit(state) &&
    isMajority(
      listConsenting(state).filter(({ self }) => voters.includes(self)).length,
      voters.length,
    ) &&
    maxBytes - state.wal.bytes <= config.maximumLagOnFailover &&
    !servers.some((each) => each.address === state.self && each.isNeverPromoted);
  return withData.some((state) => state.primaryState !== undefined || isEligible(state))
    ? undefined
    : "no standby is eligible for promotion";
}

const countWithData = (servers: readonly { readonly isWitness?: boolean }[]): number =>
  servers.filter(({ isWitness }) => !isWitness).length;

const hasLongerLog = ({ wal: own }: States[number], { wal: other }: States[number]): boolean =>
  ((own.starts.at(-1)?.timeline ?? 0) - (other.starts.at(-1)?.timeline ?? 0) ||
    own.log.last - other.log.last) > 0;
