/** Deploys the stream servers, one per zone, and the customers' stream consumers. */

import type { Address } from "../../../kernel/role.ts";
import type { Zone } from "../../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../../kernel/topology.ts";
import { storageDisk } from "../hardware.ts";
import { streamConsumer } from "../streams/consumer/consumer.ts";
import { streamServer } from "../streams/stream-server.ts";
import { type DeploymentOptions, streamServers } from "./deployment-options.ts";

export function streamMachines(zones: readonly Zone[], options: DeploymentOptions): MachineSpec[] {
  if (streamServers(zones, options).length === 0) return [];
  return [
    ...zones.map(({ name: zone }) => ({ name: `streams-${zone}`, zone, ...storageDisk })),
    ...options.consumers.map(({ name, zone }) => ({ name, zone, ...storageDisk })),
  ];
}

export function streamPlacements(zones: readonly Zone[], options: DeploymentOptions): Placement[] {
  const { config, consumers, packing } = options;
  const servers = streamServers(zones, options);
  return [
    ...servers.map((address) =>
      place({
        address,
        machine: address,
        role: streamServer,
        setup: packing === undefined ? { config } : { config, packing },
      }),
    ),
    ...consumers.map((spec) =>
      place({
        address: spec.name as Address,
        machine: spec.name,
        role: streamConsumer,
        setup: { config, spec, servers },
      }),
    ),
  ];
}
