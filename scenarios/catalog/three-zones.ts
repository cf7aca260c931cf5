import { region } from "../../sim/parts/replication/region.ts";
import type { Scenario } from "../engine/scenario.ts";

interface ZoneSizes {
  /** Storage machines per zone. Defaults to 1. */
  readonly machines?: number;
  /** Clients in every zone, or in zones a, b and c. Omit it if the tenants place the clients. */
  readonly clients?: number | readonly [number, number, number];
}

export const threeZones = ({
  machines = 1,
  clients = 0,
}: ZoneSizes = {}): Scenario["topology"] => ({
  zones: ["a", "b", "c"].map((name, index) => {
    const count = typeof clients === "number" ? clients : clients[index]!;
    return { name, machines, ...(count > 0 && { clients: count }) };
  }),
  ...region,
  timerPhases: "random",
});
