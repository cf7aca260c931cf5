import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { responseKinds } from "../acknowledged.ts";
import { type PendingRequest, ResponseChecker } from "../expected-responses.ts";
import { type OplogTree, oplogFields, trackOplogs } from "../oplog-tree.ts";

/**
 * Records each member's state when a request arrives, and checks the response against the oplog.
 */
export const mongodbResponsesMatchOplog = defineInvariant({
  name: "mongodb-responses-match-oplog",
  label: "responses match the oplog",
  aspect: "consistency",
  violation: "responses do not match the oplog",
  statement:
    "Reads, queries and scans return what their read concern allows, writes are logged as requested, and transactions have snapshot isolation.",
  source: "MongoDB's manual, read concern, and transactions",
  watches: [member],
  subscriptions: [
    subscribe(member, {
      receives: ["ask"],
      sends: responseKinds,
      changes: [...oplogFields, "committed"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const updateTree = trackOplogs(world);
    const checker = new ResponseChecker();
    const pendingByMember = new Map<Address, Map<RequestId, PendingRequest>>();
    const newestCommit = new Map<OplogTree, number>();
    const highestCommits = new Map<Address, number>();
    const obsoleteCheckpoints = new Map<Address, number | undefined>();
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      const tree = updateTree(actor);
      if (state.committed > (newestCommit.get(tree) ?? 0)) newestCommit.set(tree, state.committed);
      if (state.committed > (highestCommits.get(address) ?? 0))
        highestCommits.set(address, state.committed);
      if (event === undefined) {
        pendingByMember.set(address, new Map());
        const isObsolete = state.setup.members.every(
          (each) => each.isArbiter || (highestCommits.get(each.address) ?? 0) > state.committed,
        );
        obsoleteCheckpoints.set(address, isObsolete ? state.committed : undefined);
      }
      const pending = pendingByMember.get(address)!;
      if (event?.kind === "message" && event.message.kind === "ask") {
        const { request, turn: sequenceNumber } = event.message;
        if (sequenceNumber > (pending.get(request.request)?.turn ?? -1)) {
          const { applied } = state;
          pending.set(request.request, {
            request,
            turn: sequenceNumber,
            applied,
            newestCommit: newestCommit.get(tree) ?? 0,
            obsoleteCheckpoint: obsoleteCheckpoints.get(address),
          });
        }
      }
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message } = effect;
        const response = message.kind === "answer" ? message.response : message;
        if (response.kind !== "done" && response.kind !== "rejected") continue;
        const arrival = pending.get(response.request);
        const envelope = message.kind === "answer" ? message : undefined;
        // Skip a response to an earlier copy of the request. A driver may retry it
        // before this member has responded.
        if (arrival === undefined || (envelope?.turn ?? arrival.turn) !== arrival.turn) continue;
        pending.delete(response.request);
        count();
        const problem = checker.check({ arrival, response, at: envelope?.at, state, tree });
        if (problem !== undefined) {
          return `${address} responded incorrectly to ${arrival.request.kind} r${response.request}: ${problem}`;
        }
      }
      return undefined;
    };
  },
});
