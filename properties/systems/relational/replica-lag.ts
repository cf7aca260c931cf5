import type { Lsn } from "../../../sim/parts/replication/replicated-log.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import { defineReplicaLag } from "../../metrics/replica-lag.ts";
import { toWalPosition } from "./log-positions.ts";

/** As for PostgreSQL's `replay_lag`, the lag begins when the primary has flushed a record. */
export const recordReplicaLag = defineReplicaLag(
  server,
  // Streamed records can change the timeline of the applied position.
  { changes: ["applied", "primaryState"], events: ["persisted"], receives: ["stream"] },
  ({ actor: { state } }, report) => {
    const lsn = (state.primaryState ? state.disk.flushed : state.applied) as Lsn;
    const { timeline = 0 } = state.wal.starts.findLast(({ first }) => first <= lsn) ?? {};
    const servers = state.setup.servers.filter(({ isWitness }) => !isWitness);
    report(
      "",
      toWalPosition({ timeline, lsn }),
      servers.map(({ address }) => address),
    );
  },
);
