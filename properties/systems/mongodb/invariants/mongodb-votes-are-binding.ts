import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { listDurableRecords } from "../../../checks/durable-records.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { MemberStep } from "../replication-progress.ts";

/**
 * Two primaries in one term require a rare race, so this checks the voting rules that prevent it.
 * Violations of those rules are far more frequent.
 */
export const mongodbVotesAreBinding = defineInvariant({
  name: "mongodb-votes-are-binding",
  label: "votes are binding",
  aspect: "other",
  violation: "an election broke the voting rules",
  statement:
    "A member votes once per term for a candidate that is not behind it, stores the vote before it counts, and remembers it after a restart. A primary has the votes of a majority.",
  source: "MongoDB's manual, replica set elections; Ongaro and Ousterhout 2014, §5.2",
  watches: [member],
  subscriptions: [
    subscribe(member, {
      receives: ["request-vote"],
      events: ["persisted"],
      changes: ["term", "vote", "primaryState"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /** By voter and term: the candidate. */
    const storedVotes = new Map<Address, Map<number, Address>>();
    /** By voter: the newest term in which it has voted since its disk was last empty. */
    const lastVote = new Map<Address, number>();
    const withEmptyDisk = new Set<Address>();
    const electedTerms = new Map<Address, number>();

    function recordVotes(roleStep: MemberStep, count: () => void): string | undefined {
      const { address, starts, disk } = roleStep.actor;
      if (roleStep.event === undefined && starts > 1 && disk.length === 0) {
        withEmptyDisk.add(address);
        lastVote.delete(address);
      }
      for (const record of listDurableRecords(roleStep)) {
        if (record.kind === "checkpoint") withEmptyDisk.delete(address);
        // Term 0 has no election. Its record only shows that the disk is the original one.
        if (record.kind !== "voted" || record.term === 0) continue;
        if (withEmptyDisk.has(address))
          return `${address} voted after losing its disk, before its initial sync`;
        count();
        const votes = storedVotes.get(address) ?? new Map<number, Address>();
        const earlier = votes.get(record.term) ?? record.for;
        if (earlier !== record.for)
          return `${address} voted for both ${earlier} and ${record.for} in term ${record.term}`;
        storedVotes.set(address, votes.set(record.term, record.for));
        lastVote.set(address, record.term);
      }
      return undefined;
    }

    return (step) => {
      const { address, state } = step.actor;
      const { term, setup } = state;
      const problem = recordVotes(step, count) ?? checkCandidate(step);
      if (problem !== undefined) return problem;
      if (Math.min(term, state.vote.term) < (lastVote.get(address) ?? 0)) {
        return `${address} has forgotten that it voted in term ${lastVote.get(address)}`;
      }
      if (state.primaryState === undefined || electedTerms.get(address) === term) return undefined;
      electedTerms.set(address, term);
      const voters = setup.members.filter(
        (each) => storedVotes.get(each.address)?.get(term) === address,
      );
      if (2 * voters.length > setup.members.length) return undefined;
      return `${address} is the primary of term ${term} with the stored votes of ${voters.length} of ${counted(setup.members.length, "member")}`;
    };
  },
});

/** A member grants a vote by persisting it. `last` is the end of an oplog. */
function checkCandidate({
  event,
  effects,
  actor: { address, state },
}: MemberStep): string | undefined {
  if (event?.kind !== "message" || event.message.kind !== "request-vote") return undefined;
  if (event.message.last >= state.last || !effects.some(({ kind }) => kind === "persist"))
    return undefined;
  return `${address} voted for ${event.from}, whose oplog is older than its own`;
}
