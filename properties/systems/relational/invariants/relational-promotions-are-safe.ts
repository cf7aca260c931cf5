import type { Address } from "../../../../sim/kernel/role.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { WalRecord } from "../../../../sim/systems/relational/log.ts";
import type { SyncKey } from "../../../../sim/systems/relational/patroni/sync-key.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import type { ServerState } from "../../../../sim/systems/relational/state.ts";
import { listDurableRecords } from "../../../checks/durable-records.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { ServerStep } from "../acknowledged.ts";
import { formatWalPosition, toWalPosition } from "../log-positions.ts";
import { isManagedByPatroni, listLockService, SyncKeyHistory } from "../sync-keys.ts";

/**
 * Checks the internal state of servers rather than their responses, so that finding a violation
 * does not depend on a request arriving at the right time. A step without an `event` is a server's
 * start. `hasAllData` is false while a server recovers lost data, and `isOpen` is true once it serves.
 */
export const relationalPromotionsAreSafe = defineInvariant({
  name: "relational-promotions-are-safe",
  label: "promotions are safe",
  aspect: "other",
  violation: "unsafe promotion",
  statement:
    "Only an eligible server with the stored votes of a majority is promoted, a restart forgets no vote, and a server that has lost its data supports no candidate. With fencing, only one primary holds the leader lock at a time.",
  source: "Patroni, how it works, and replication modes",
  watches: [server],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const voters = new Map<number, Set<Address>>();
    const syncKeys = new SyncKeyHistory();
    /** The last timeline that each server has led, and whether it has begun to serve in it. */
    const primaries = new Map<Address, { readonly timeline: number; readonly isOpen: boolean }>();
    return (step) => {
      const serverStep = step;
      const { address, state } = serverStep.actor;
      syncKeys.record(serverStep);
      for (const record of listDurableRecords(serverStep)) {
        if (record.kind !== "voted") continue;
        if (state.timeline < record.timeline)
          return `${address} has forgotten that it voted in timeline ${record.timeline}`;
        if (serverStep.event !== undefined && !state.hasAllData)
          return `${address} voted before it had recovered its data`;
        voters.set(
          record.timeline,
          (voters.get(record.timeline) ?? new Set<Address>()).add(address),
        );
      }
      const unsafeVote = checkVoteRequest(serverStep, count);
      if (unsafeVote !== undefined) return unsafeVote;
      const { primaryState, timeline } = state;
      if (primaryState === undefined) return undefined;
      if (primaries.get(address)?.timeline !== timeline) {
        primaries.set(address, { timeline, isOpen: false });
        count();
        const problem = checkPromotion(state, voters.get(timeline) ?? new Set(), syncKeys);
        if (problem !== undefined) return problem;
      }
      if (!state.setup.config.fencing || !primaryState.isOpen || primaries.get(address)!.isOpen)
        return undefined;
      primaries.set(address, { timeline, isOpen: true });
      const rival = world
        .instancesOf(server)
        .find(
          ({ state: { self, primaryState }, clock }) =>
            self !== address && primaryState?.isOpen && clock < primaryState.lockedUntil,
        );
      return rival && `${address} began to serve while ${rival.address} still held the leader lock`;
    };
  },
});

function checkVoteRequest(
  { event, effects, actor: { address, state } }: ServerStep,
  count: () => void,
): string | undefined {
  if (event?.kind !== "message" || event.message.kind !== "request-vote") return undefined;
  if (!state.hasAllData) {
    count();
    const isGranted = effects.some(
      (each) => each.kind === "send" && each.message.kind === "vote" && each.message.isGranted,
    );
    if (isGranted) return `${address} supported ${event.from} before it had recovered its data`;
  }
  if (isManagedByPatroni(state.setup.config) || !effects.some(({ kind }) => kind === "persist"))
    return undefined;
  const voterLastRecord = recordAt(state.wal.log, state.wal.log.last);
  const candidatePosition = toWalPosition(event.message.end as WalRecord);
  if (voterLastRecord === undefined || candidatePosition >= toWalPosition(voterLastRecord))
    return undefined;
  return `${address} is at ${formatWalPosition(toWalPosition(voterLastRecord))} but voted for ${event.from}, which is at ${formatWalPosition(candidatePosition)}`;
}

function checkPromotion(
  { self, setup, timeline }: Readonly<ServerState>,
  voters: ReadonlySet<Address>,
  syncKeys: SyncKeyHistory,
): string | undefined {
  const { servers, config } = setup;
  const { isWitness, isNeverPromoted } = servers.find(({ address }) => address === self)!;
  if (isWitness || isNeverPromoted)
    return `${self} was promoted, although it must never be the primary`;
  const members = listLockService(setup);
  const votes = members.filter(({ address }) => voters.has(address)).length;
  if (2 * votes <= members.length) {
    return `${self} was promoted in timeline ${timeline} with the stored votes of ${votes} of ${counted(members.length, "server")}`;
  }
  if (isManagedByPatroni(config)) {
    const isNamed = ({ leader, standbys }: SyncKey) => leader === self || standbys.includes(self);
    return (syncKeys.listInherited(timeline)?.some(isNamed) ?? true)
      ? undefined
      : `${self} was promoted, although the /sync key does not name it`;
  }
  const nonVoters = servers.filter((each) => !each.isWitness && !voters.has(each.address));
  const { synchronousMode, synchronousStandbys } = config;
  if (!synchronousMode || synchronousStandbys === 0 || nonVoters.length <= synchronousStandbys)
    return undefined;
  return `${self} was promoted without a vote from ${nonVoters.map(({ address }) => address).join(" or ")}, which may have the only copies of a commit`;
}
