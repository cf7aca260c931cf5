import type { AnyRole } from "../../../sim/kernel/role.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { ServerState } from "../../../sim/systems/metadata-2015/state.ts";
import { storageServer } from "../../../sim/systems/metadata-2015/storage-server.ts";
import type { Highlight, RoleStatus, SystemChecks } from "../../contracts/system-checks.ts";
import { computeCapacityMetrics } from "../../metrics/capacity-metrics.ts";
import { messageGroups } from "../../results/message-groups.ts";

/** Only one in this many servers gets a timeline row. */
const serversPerRow = 10;

export function status(role: AnyRole, state: unknown): RoleStatus | undefined {
  if (role !== storageServer) return undefined;
  const { serving, setup } = state as ServerState;
  if (setup.index % serversPerRow !== 0) return undefined;
  return serving
    ? { text: "serving", state: "serving" }
    : {
        text: "out of service",
        state: "recovering",
        meaning: "out of service: could not renew its membership",
      };
}

export const messageGroup = messageGroups({
  request: "forward reply",
  membership: "ask answer prepare push push-ack",
  background: "beat",
});

export const highlights: readonly Highlight[] = [
  { mark: "left-service", words: "leaves service" },
  { mark: "returned-to-service", words: "returns to service" },
];

/**
 * The model of the 2015 metadata service has no default invariants of its own. Its scenario lists
 * the checks.
 */
export const metadata2015Checks: SystemChecks = {
  invariants: [],
  readFinalState({ world }) {
    const servers = world.instancesOf(storageServer).map(({ state }) => state.items);
    return {
      read(item) {
        const values = servers.flatMap((items) => items.get(itemName(item))?.value ?? []);
        return values.length === 0 ? [undefined] : values;
      },
    };
  },
  status,
  messageGroup,
  highlights,
  recorders: () => [{ measures: computeCapacityMetrics, isOfHistory: true }],
};
