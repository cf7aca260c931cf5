/** Chooses a run's network from the scenario's topology and the system's deployment. */

import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";
import type { ConnectionSpec, NetworkSpec } from "../../../../sim/kernel/topology.ts";
import { validateOptions } from "../../../../sim/parts/settings/options.ts";
import { suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import { type Topology, transports } from "../../scenario.ts";

/** @throws RangeError if the transport or the deployment's `connections` is invalid or missing */
export function buildNetworkSpec(
  { withinZone, acrossZones, pairs, bandwidth, transport }: Topology,
  deployment: Deployment,
): NetworkSpec {
  const { connections = transport === "connections" ? {} : undefined } = deployment;
  if (transport !== undefined && !transports.includes(transport)) {
    throw new RangeError(
      `unknown transport "${transport}": ${suggestNearest(String(transport), transports)}`,
    );
  }
  if (connections !== undefined) validateConnections(connections);
  else if (transport === undefined) rejectDisconnectHandlers(deployment);
  return {
    withinZone,
    acrossZones,
    ...(connections !== undefined &&
      transport !== "datagrams" && {
        connections,
      }),
    ...(pairs === undefined ? {} : { pairs }),
    ...(bandwidth === undefined ? {} : { bandwidth }),
  };
}

function rejectDisconnectHandlers({ placements, hostable = [] }: Deployment): void {
  const roles = [...placements.map(({ role }) => role), ...hostable];
  const role = roles.find(({ onDisconnect }) => onDisconnect !== undefined);
  if (role === undefined) return;
  throw new RangeError(
    `the role ${role.name} defines onDisconnect, which is never called for datagrams: return connections: {} from deploy, or set the scenario's topology.transport`,
  );
}

function validateConnections(connections: ConnectionSpec): void {
  if (typeof connections !== "object" || connections === null) {
    throw new RangeError(
      `connections is ${JSON.stringify(connections)}: expected {} or { timeout: seconds(30) }, or no such field for datagrams`,
    );
  }
  validateOptions("connections", connections, { timeout: true });
  const { timeout = 1 } = connections;
  if (!Number.isSafeInteger(timeout) || timeout < 1) {
    throw new RangeError(
      `connections.timeout is ${JSON.stringify(timeout)}: expected a duration such as seconds(30)`,
    );
  }
}

/** Warns about faults that connections hide, such as duplicated messages. */
export function listNetworkWarnings(
  { connections }: NetworkSpec,
  schedule: readonly FaultSpec[],
): readonly string[] {
  if (connections === undefined) return [];
  return [
    schedule.some(({ kind }) => kind === "duplication") &&
      "TCP discards duplicate packets, so the duplication fault has no effect. To deliver messages twice, set topology.transport to datagrams.",
    schedule.some((spec) => spec.kind === "reordering" && spec.acrossRestarts) &&
      "A restart ends a connection, so acrossRestarts has no effect. To deliver messages after a restart, set topology.transport to datagrams.",
  ].filter((warning) => warning !== false);
}
