import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import {
  isLeading,
  type ReplicaState,
} from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { isMajority } from "../../../history-analysis/rules/majority.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import { type LogCursors, readNewlyCommitted } from "../recorders/committed-records.ts";

/** Counts the promises that reach each candidate, and checks them when it takes over. */
export const electionsReachAQuorum = defineInvariant({
  name: "elections-reach-a-quorum",
  label: "elections reach a quorum",
  aspect: "other",
  violation: "a leader was elected without a quorum or a committed record",
  statement:
    "A new leader is a storage member with promises from a majority of its members and of any membership that it inherits, unless a later one is committed. It has every record that earlier ballots committed.",
  source: "Lamport 2001, §2.2; Ongaro 2014, §3.6.3 and §4.1",
  watches: [replica],
  subscriptions: [
    subscribe(replica, {
      receives: ["promised"],
      changes: ["committed", "members", "role", "promised"],
    }),
  ],
  skipIfNothingChecked: true,
  groupBy: getGroupName,
  createCheck({ count }) {
    const cursors: LogCursors = new Map();
    const voters = new Map<number, Set<string>>();
    const elected = new Set<number>();
    /** The last record that each ballot has committed. */
    const lastCommits = new Map<number, LogRecord>();
    /** The position of the newest membership that any replica has committed. */
    let settled = 0;
    /** Each replica's members after its previous step. */
    const members = new Map<string, readonly string[]>();
    return (step) => {
      const { actor, event } = step;
      const { address, state } = actor;
      if (event?.kind === "message" && event.message.kind === "promised") {
        const { ballot } = event.message;
        voters.set(ballot, (voters.get(ballot) ?? new Set<string>()).add(event.from));
      }
      for (const record of readNewlyCommitted(cursors, state)) {
        lastCommits.set(record.ballot, record);
        if (record.order?.kind === "membership") settled = record.lsn;
      }
      const before = members.get(address) ?? state.members;
      members.set(address, state.members);
      if (!isLeading(state) || elected.has(state.promised)) return undefined;
      elected.add(state.promised);
      // The first leader of a group that predates the run starts without an election.
      if (event === undefined && state.setup.established === true && step.actor.starts === 1)
        return undefined;
      count();
      const problem =
        checkVotes(state, before, settled, [address, ...(voters.get(state.promised) ?? [])]) ??
        checkLog(state, lastCommits.values());
      return (
        problem &&
        `${address} became the leader of ballot ${formatBallot(state.promised)} ${problem}`
      );
    };
  },
});

function checkVotes(
  { self, members, logMembers, memberships, committed }: Readonly<ReplicaState>,
  membersBefore: readonly string[],
  settled: number,
  voters: readonly string[],
): string | undefined {
  if (!members.includes(self) || logMembers.includes(self))
    return "although it is not a storage member";
  const inherited = memberships.filter(({ lsn }) => lsn > committed && lsn >= settled);
  const own = inherited.some(({ lsn }) => lsn === settled) ? [] : [membersBefore];
  const unmet = [...own, ...inherited.map((each) => each.members)].find(
    (each) => !isMajority(each.filter((member) => voters.includes(member)).length, each.length),
  );
  return (
    unmet &&
    `with the promises of ${voters.join(", ")}, which are no majority of ${unmet.join(", ")}`
  );
}

function checkLog(
  { log, promised }: Readonly<ReplicaState>,
  commits: Iterable<LogRecord>,
): string | undefined {
  for (const { lsn, ballot, request, key } of commits) {
    if (ballot > promised || lsn < log.first) continue;
    const record = recordAt(log, lsn);
    if (record?.request !== request || record.key !== key)
      return `without the committed record at position ${lsn}`;
  }
  return undefined;
}
