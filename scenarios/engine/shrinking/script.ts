/** A run as an explicit list of requests, faults and random draws. */

import type { AnyCall } from "../../../sim/client/call.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { ScriptDraws } from "./draw.ts";

/** Plain data: what a shrunk scenario's file holds. */
export interface Script {
  /** With their machines and the clients of the topology. */
  readonly zones: readonly Zone[];
  readonly tenants: readonly ScriptTenant[];
  /** In the order of their times. */
  readonly operations: readonly ScriptOperation[];
  readonly faults: readonly ScriptFault[];
  /** Of the load; then all faults end. */
  readonly length: Duration;
  /** Rest before the final reads. */
  readonly settle: Duration;
  /** Absent: the run uses sequential random streams, like an ordinary run. */
  readonly draws?: ScriptDraws;
}

/** The ID identifies the fault's random draws while other faults are removed. */
export type ScriptFault = FaultSpec & { readonly id?: number };

export interface ScriptTenant {
  readonly name: string;
  /** How many clients it has in each zone. */
  readonly zones: Readonly<Record<string, number>>;
}

export interface ScriptOperation extends ScriptClient {
  /** By the client's own clock, µs since the start of the run. */
  readonly at: number;
  readonly call: AnyCall;
  /** The request IDs of its attempts and steps. Only scripts with `draws` have them. */
  readonly ids?: readonly number[];
}

/** A client, by its place. */
export interface ScriptClient {
  /** Absent: a client of the topology. */
  readonly tenant?: string;
  readonly zone: string;
  /** From 1, among those of its zone. */
  readonly seat: number;
}

/** "client-b-3", or "client-reader-b-3" of a tenant: the role's address. */
export const clientName = ({ tenant, zone, seat }: ScriptClient): string =>
  `client-${tenant === undefined ? "" : `${tenant}-`}${zone}-${seat}`;

/** Who is who among those that share a load: "client-b-3" to its place among its peers. */
export function peersOf(script: Pick<Script, "zones" | "tenants">, tenant: string | undefined) {
  const own = script.tenants.find(({ name }) => name === tenant);
  const clients = script.zones.flatMap(({ name: zone, clients = 0 }) =>
    Array.from({ length: own === undefined ? clients : (own.zones[zone] ?? 0) }, (_, index) =>
      clientName({ ...(tenant === undefined ? {} : { tenant }), zone, seat: index + 1 }),
    ),
  );
  return new Map(clients.map((name, peer) => [name, peer]));
}
