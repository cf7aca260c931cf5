import type { Address } from "../../../../sim/kernel/role.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { ReferenceServer } from "../reference-server.ts";

/** Checks each event that a server handles against a reference model of that server. */
export const relationalResponsesMatchLog = defineInvariant({
  name: "relational-responses-match-log",
  label: "responses match the log",
  aspect: "consistency",
  violation: "responses do not match the log",
  statement:
    "Each server's rows, reads, queries and scans match its visible commits, and each transaction gets what its isolation level promises.",
  source: "PostgreSQL manual, transaction isolation; MySQL manual, transaction isolation levels",
  watches: [server],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const references = new Map<Address, ReferenceServer>();
    return (step) => {
      const { address } = step.actor;
      // A step without an event is a start or restart, which resets the reference model.
      if (step.event === undefined) references.set(address, new ReferenceServer());
      const problem = references.get(address)!.check(step, count);
      return problem && `${address} ${problem}`;
    };
  },
});
