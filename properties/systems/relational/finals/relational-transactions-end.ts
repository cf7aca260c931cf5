import { server } from "../../../../sim/systems/relational/server.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";

/**
 * Checks that no transaction is stuck at the end of the run. The final reads cannot show this,
 * because they take no locks and succeed even if no write can.
 */
export const relationalTransactionsEnd = defineFinalCheck({
  name: "relational-transactions-end",
  label: "transactions finish",
  aspect: "other",
  violation: "transactions stuck",
  statement:
    "After all faults have healed, no commit waits for standbys that already have it, and no transaction outlives its timeouts.",
  source: "PostgreSQL manual, synchronous replication and idle_in_transaction_session_timeout",
  check(world) {
    const servers = world.instancesOf(server);
    const checked = servers.length;
    for (const { address, state, clock } of servers) {
      const { idleInTransactionTimeout, lockTimeout, applyDelay, scanDuration } =
        state.setup.config;
      for (const { id, lastActiveAt, isCommitting } of state.database.transactions.values()) {
        // Allow a generous limit since the client's last statement. The idle timer runs once per
        // timeout, and a statement may wait for several locks in turn.
        if (
          clock - lastActiveAt <=
          2 * idleInTransactionTimeout + 3 * lockTimeout + applyDelay + scanDuration
        )
          continue;
        const reason = `transaction r${id} on ${address} is still ${isCommitting ? "committing" : "open"}`;
        return { verdict: "broken", checked, reason };
      }
    }
    return {
      verdict: "holds",
      checked,
      reason: "no transaction is stuck on any server",
    };
  },
});
