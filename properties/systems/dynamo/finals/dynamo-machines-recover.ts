import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import type { NodeState } from "../../../../sim/systems/dynamo/state.ts";
import { defineFinalCheck, type RoleView } from "../../../contracts/property.ts";

export const dynamoMachinesRecover = defineFinalCheck({
  name: "dynamo-machines-recover",
  label: "nodes recover",
  aspect: "availability",
  violation: "nodes did not recover",
  statement:
    "After all faults have healed, no machine considers another failed, holds a hint, or has an overdue request.",
  source: "DeCandia et al., SOSP 2007, §4.6 and §4.8.3",

  check(world) {
    const views = world.instancesOf(node);
    const checked = views.length;
    for (const view of views) {
      const error = findLeftover(view);
      if (error !== undefined)
        return { verdict: "broken", checked, reason: `${view.address} ${error}` };
    }
    return {
      verdict: checked === 0 ? "unknown" : "holds",
      checked,
      reason: `${counted(checked, "machine")} recovered`,
    };
  },
});

function findLeftover({ state, clock }: RoleView<NodeState, unknown>): string | undefined {
  const { coordinatorTimeout, peerTimeout } = state.setup.config;
  for (const peer of state.failed) return `still considers ${peer} failed`;
  for (const target of state.hints.keys()) return `has not delivered its hints to ${target}`;
  for (const { request, since } of state.coordinated.values()) {
    if (clock - since > 2 * (coordinatorTimeout + peerTimeout))
      return `has neither completed nor timed out r${request}`;
  }
  return undefined;
}
