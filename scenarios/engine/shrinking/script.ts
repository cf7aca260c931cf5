/** A run as an explicit list of requests, faults and random draws. */

import type { AnyCall } from "../../../sim/client/call.ts";
import { listCallItems } from "../../../sim/client/call-items.ts";
import { formatExactDuration } from "../../../sim/faults/fault-formatting.ts";
import { describeFault, type FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { ScriptDraws } from "./draw.ts";

/** Plain data, as stored in the file of a shrunk scenario. */
export interface Script {
  /** The zones, with their machine counts and the topology's client counts. */
  readonly zones: readonly Zone[];
  readonly tenants: readonly ScriptTenant[];
  /** Sorted by time. */
  readonly operations: readonly ScriptOperation[];
  readonly faults: readonly ScriptFault[];
  /** The steps of the case's timeline that happen, if it has any. If omitted, all of them do. */
  readonly steps?: readonly ScriptStep[];
  /** Omits the initial items whose partition keys no request uses. */
  readonly omitsUnusedItems?: true;
  /** Length of the workload. All faults end at this time. */
  readonly length: Duration;
  /** Time to settle before the final reads. */
  readonly settle: Duration;
  /** If omitted, the run uses sequential random streams, like an ordinary run. */
  readonly draws?: ScriptDraws;
}

/** The ID identifies the fault's random draws while other faults are removed. */
export type ScriptFault = FaultSpec & { readonly id?: number };

export interface ScriptStep {
  /** The position among the steps of the case's timeline. */
  readonly position: number;
  readonly at: Duration;
  /** For readers, such as "join of storage-a-2". */
  readonly says: string;
}

interface ScriptTenant {
  readonly name: string;
  /** Number of clients in each zone. */
  readonly zones: Readonly<Record<string, number>>;
}

export interface ScriptOperation extends ScriptClient {
  /** Microseconds since the start of the run, by the client's clock. */
  readonly at: number;
  readonly call: AnyCall;
  /** The request IDs of its attempts and steps. Only scripts with `draws` have them. */
  readonly ids?: readonly number[];
}

/** Identifies a client by its tenant, zone and number. */
export interface ScriptClient {
  /** Omitted for the topology's clients. */
  readonly tenant?: string;
  readonly zone: string;
  /** The client's 1-based number within its zone. */
  readonly seat: number;
}

/** Lists the script's faults and steps, each with the script that lacks it. */
export function listRemovals(
  script: Script,
): { readonly label: string; readonly script: Script }[] {
  const { faults, steps = [] } = script;
  return [
    ...faults.map((fault, index) => ({
      label: describeFault(fault),
      script: { ...script, faults: faults.toSpliced(index, 1) },
    })),
    ...steps.map(({ at, says }, index) => ({
      label: `${says} at ${formatExactDuration(at)}`,
      script: { ...script, steps: steps.toSpliced(index, 1) },
    })),
  ];
}

export const listKeys = ({ call }: ScriptOperation): string[] =>
  [call, ...listCallItems(call)].map(({ key }) => key).filter((key) => key !== "");

/** Returns the client's role address, such as "client-b-3", or "client-reader-b-3" for a tenant. */
export const clientName = ({ tenant, zone, seat: clientNumber }: ScriptClient): string =>
  `client-${tenant === undefined ? "" : `${tenant}-`}${zone}-${clientNumber}`;

/** Maps each client name to its index among the clients that share its workload. */
export function indexClients(
  script: Pick<Script, "zones" | "tenants">,
  tenant: string | undefined,
) {
  const scriptTenant = script.tenants.find(({ name }) => name === tenant);
  const clients = script.zones.flatMap(({ name: zone, clients = 0 }) =>
    Array.from(
      { length: scriptTenant === undefined ? clients : (scriptTenant.zones[zone] ?? 0) },
      (_, index) =>
        clientName({ ...(tenant === undefined ? {} : { tenant }), zone, seat: index + 1 }),
    ),
  );
  return new Map(clients.map((name, peer) => [name, peer]));
}
