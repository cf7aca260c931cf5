/** Lays out a cluster with each server on its own machine in its own zone. */

import type { Distribution } from "../../kernel/random/distribution.ts";
import type { Address } from "../../kernel/role.ts";
import type { Duration } from "../../kernel/time.ts";
import { type MachineSpec, type Placement, place } from "../../kernel/topology.ts";
import { server } from "./server.ts";
import type { ServerSetup } from "./state.ts";

export interface ClusterOptions {
  /** The number of servers, at most 26. */
  readonly servers: number;
  readonly electionTimer: ServerSetup["electionTimer"];
  /** Duration of one durable write. Defaults to zero. */
  readonly flush?: Distribution;
  /** The log length of each server, in order. Defaults to equal lengths. */
  readonly logLengths?: readonly number[];
  /**
   * The zone of the server that starts an election immediately. By default, all wait for their
   * first timeout.
   */
  readonly firstLeader?: string;
  /** Enables the Pre-Vote phase. Defaults to false. */
  readonly preVote?: boolean;
}

interface Cluster {
  readonly machines: readonly MachineSpec[];
  readonly placements: readonly Placement[];
}

/**
 * Creates servers server-a, server-b and so on, on machines with the same names in zones a, b and
 * so on. The heartbeat interval is half the minimum election timeout, as in the experiments of
 * Ongaro 2014, §9.4.
 */
export function createRaftCluster(options: ClusterOptions): Cluster {
  const { servers, electionTimer, flush, logLengths, firstLeader, preVote } = options;
  if (!(Number.isInteger(servers) && servers >= 1 && servers <= 26)) {
    throw new RangeError(`a Raft cluster needs 1 to 26 servers, got ${servers}`);
  }
  const zones = Array.from({ length: servers }, (_, index) => String.fromCharCode(97 + index));
  const members = zones.map((zone) => `server-${zone}` as Address);
  const heartbeatInterval = Math.floor(electionTimer.min / 2) as Duration;
  const placements = members.map((address, index) => {
    const logLength = logLengths?.[index] ?? 0;
    const standsAtFirst = zones[index] === firstLeader;
    const setup = { members, electionTimer, heartbeatInterval, logLength, standsAtFirst };
    const preVoteOption = preVote === true ? ({ preVote } as const) : {};
    return place({
      address,
      machine: address,
      role: server,
      setup: { ...setup, ...preVoteOption },
    });
  });
  const disk = flush === undefined ? {} : { flush };
  const machines = zones.map((zone) => ({ name: `server-${zone}`, zone, ...disk }));
  return { machines, placements };
}
