/**
 * Lays out the fleet of the 2015 incident: storage servers in every zone and one metadata service.
 */

import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, System } from "../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../kernel/topology.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { bugs } from "./bugs.ts";
import { metadataService } from "./metadata-service.ts";
import { requestRouter } from "./request-router.ts";
import { type Config, configure, settings } from "./settings.ts";
import { storageServer } from "./storage-server.ts";

const { shown, changed } = settingTexts<Config>(settings, bugs);

/** The name of the metadata service's machine, for use in faults. It is in the first zone. */
export const metadataMachine = "metadata";

export function metadata2015(changes: Partial<Config> = {}): System {
  const config = configure(changes);
  return {
    name: "metadata-2015",
    settings: shown(config),
    deploy: (plan) => deploy(plan, config),
    with: (texts) => metadata2015({ ...changes, ...changed(config, texts) }),
  };
}

function deploy({ zones }: Plan, config: Config): Deployment {
  const service = metadataMachine as Address;
  const sites = zones.flatMap(({ name, machines }) =>
    Array.from({ length: machines }, (_, index) => ({
      zone: name,
      server: `storage-${name}-${String(index + 1).padStart(2, "0")}` as Address,
    })),
  );
  const servers = sites.map(({ server }) => server);
  const routers = zones.map(({ name }) => ({ zone: name, router: `router-${name}` as Address }));
  const machines: MachineSpec[] = [
    { name: metadataMachine, zone: zones[0]!.name, cores: config.metadataCores },
    ...sites.map(({ zone, server }) => ({ name: server, zone })),
    ...routers.map(({ zone, router }) => ({ name: router, zone })),
  ];
  const placements: Placement[] = [
    place({
      address: service,
      machine: metadataMachine,
      role: metadataService,
      setup: { servers, config },
    }),
    ...servers.map((address, index) =>
      place({ address, machine: address, role: storageServer, setup: { index, service, config } }),
    ),
    ...routers.map(({ router: address }) =>
      place({ address, machine: address, role: requestRouter, setup: { servers } }),
    ),
  ];
  const entry = Object.fromEntries(routers.map(({ zone, router }) => [zone, router]));
  return { machines, placements, entry };
}
