import { server } from "../../../../sim/systems/relational/server.ts";
import { onePrimaryOneCopy } from "../../../checks/finals/one-primary-one-copy.ts";
import { describeRelationalCopies } from "../copies.ts";

/** Checks that the run ends with one primary and the same rows on all data-bearing servers. */
export const relationalServersConverge = onePrimaryOneCopy({
  name: "relational-servers-converge",
  source: "PostgreSQL manual, streaming replication",
  keepers: "servers",
  recordNoun: "row",
  primaries: (world) =>
    world
      .instancesOf(server)
      .filter(({ state }) => state.primaryState?.isOpen === true)
      .map(({ address }) => address),
  copiesOf: describeRelationalCopies,
  machines: (world) =>
    world
      .instancesOf(server)
      .filter(({ state }) => !state.isWitness)
      .map(({ address }) => address),
});
