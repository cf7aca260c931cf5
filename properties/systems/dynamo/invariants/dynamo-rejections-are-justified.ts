import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { RecentMap } from "../../../../sim/parts/collections/recent-map.ts";
import type { Request, RequestId } from "../../../../sim/parts/requests/operation.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import { preferenceList } from "../../../../sim/systems/dynamo/preference-list.ts";
import type { NodeState } from "../../../../sim/systems/dynamo/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { findCreatedVersion } from "../new-versions.ts";

export const dynamoRejectionsAreJustified = defineInvariant({
  name: "dynamo-rejections-are-justified",
  label: "rejections are justified",
  aspect: "other",
  violation: "a request was wrongly rejected",
  statement:
    "A machine rejects a request only if it can reach too few machines, and a rejected write is never stored.",
  source: "DeCandia et al., SOSP 2007, §4.6",
  watches: [node],
  subscriptions: [subscribe(node, { sends: ["rejected", "failed"], effects: ["persist"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const outcomes = new RecentMap<RequestId, "rejected" | "stored">(1 << 12);
    function record(request: RequestId, outcome: "rejected" | "stored"): string | undefined {
      if ((outcomes.get(request) ?? outcome) !== outcome)
        return `write r${request} was both rejected and stored`;
      outcomes.set(request, outcome);
      return undefined;
    }
    return (step) => {
      const {
        event,
        effects,
        actor: { state },
      } = step;
      // If this step created a version, its write is the latest call that the machine
      // coordinates.
      const write = findCreatedVersion(step) && state.coordinated.get(state.calls);
      if (write !== undefined) return record(write.request, "stored");
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message } = effect;
        const isRejection = message.kind === "rejected" && message.reason !== "unsupported";
        // Over datagrams, a write fails instead of being rejected, and needs the same reason.
        const isFailure = message.kind === "failed" && message.reason === "too-few-replicas";
        if (!isRejection && !isFailure) continue;
        count();
        const forwarded =
          event?.kind === "message" && event.message.kind === "forward"
            ? event.message.request
            : undefined;
        return (
          (isRejection ? record(message.request, "rejected") : undefined) ??
          (forwarded && checkReachable(state, forwarded))
        );
      }
      return undefined;
    };
  },
});

function checkReachable(state: NodeState, { kind, table, key }: Request): string | undefined {
  const { sloppyQuorum, replicationFactor, readQuorumSize, writeQuorumSize } = state.setup.config;
  const list = preferenceList(state, table === undefined ? key : `${table}/${key}`);
  const reachable = (sloppyQuorum ? list : list.slice(0, replicationFactor)).filter(
    (each) => !state.failed.has(each),
  );
  if (reachable.length < (kind === "get" ? readQuorumSize : writeQuorumSize)) return undefined;
  return `${state.self} rejected a ${kind} of ${key} although it considers ${reachable.join(", ")} reachable`;
}
