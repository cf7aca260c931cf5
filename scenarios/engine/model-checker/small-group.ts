import {
  type ClientOptions,
  clientEnvironment,
} from "../../../properties/model-checker/client-environment.ts";
import { checksOf, driverOf, type SmallGroup } from "../../../properties/system-checks.ts";
import type { SeatedPlayer } from "../../../sim/kernel/search/rows.ts";
import type { System, Zone } from "../../../sim/kernel/system.ts";
import type { Placement } from "../../../sim/kernel/topology.ts";
import type { Scenario } from "../scenario.ts";

/** Replicas that the model checker can take through every order of events. */
export interface LaidOutGroup {
  readonly players: readonly SeatedPlayer[];
  readonly environment: (
    operations: number,
    members: number,
    options?: ClientOptions,
  ) => ReturnType<SmallGroup["environment"]>;
  /** It has as many members however many machines are asked for. */
  readonly isFixed?: boolean;
  /** Present if the group is a whole deployment, of which only linearizability is checked. */
  readonly deployment?: {
    readonly machines: number;
    readonly skippedInvariants: readonly string[];
  };
}

/**
 * The replicas of the scenario's first case, laid out on so many machines, with the system's
 * settings changed. Throws a RangeError whose message is a sentence for a system that has no such
 * group, a scenario that is not of one group, or a setting that does not exist.
 */
export function smallGroupOf(
  { name, cases, topology }: Scenario,
  machines: number | undefined,
  changes: Readonly<Record<string, string>>,
): LaidOutGroup {
  const system = cases[0]?.system.with(changes);
  const smallGroup = system && checksOf(system).smallGroup;
  if (system === undefined || smallGroup === undefined) {
    throw new RangeError(
      `${name} cannot be explored: the model checker does not support ${system?.name ?? "it"}. It supports one DynamoDB replication group (as in leader-crash), single-copy, and systems made with protocol(). Use "quorate sweep ${name} --faults random" instead`,
    );
  }
  const own = topology.zones.map((zone) => zone.name);
  const zones = zoneNames(own, machines ?? 3).map((zone) => ({ name: zone, machines: 1 }));
  if ("isWholeDeployment" in smallGroup) {
    return layOutDeployment(system, machines === undefined ? topology.zones : zones);
  }
  const { placements } = system.deploy({ zones, clients: 2 });
  const players = placements.filter((placement) => smallGroup.hasMember(placement));
  if (players.length !== (smallGroup.size ?? zones.length)) {
    throw new RangeError(
      `${name} is not of a single replication group: expected a scenario such as leader-crash`,
    );
  }
  return {
    players: players.map(toPlayer),
    environment: smallGroup.environment,
    isFixed: smallGroup.size !== undefined,
  };
}

/** A choice has four bits for the index of a role. */
const maxRoles = 16;

function layOutDeployment(system: System, zones: readonly Zone[]): LaidOutGroup {
  const { placements, entry, hostable = [] } = system.deploy({ zones, clients: 2 });
  const reject = (reason: string): never => {
    throw new RangeError(`${system.name} cannot be explored: ${reason}`);
  };
  if (hostable.length > 0) reject("roles that host other roles are not supported");
  if (placements.length > maxRoles) reject(`it has more than ${maxRoles} roles; try --machines 3`);
  if (driverOf(system).reads.strong !== "linearizable") {
    reject(
      "its strong reads are not declared linearizable; give it other checks in checks.smallGroup",
    );
  }
  const entries = Object.values(entry).map((address) => {
    const index = placements.findIndex((placement) => placement.address === address);
    return index < 0 ? reject(`its entry ${address} is not the address of a role`) : index;
  });
  return {
    players: placements.map(toPlayer),
    environment: (operations, members, options) =>
      clientEnvironment(operations, members, { ...options, entries }),
    deployment: {
      machines: new Set(placements.map(({ machine }) => machine)).size,
      skippedInvariants: checksOf(system).invariants.map(({ name }) => name),
    },
  };
}

const toPlayer = ({ address, role, setup, disk = [] }: Placement): SeatedPlayer => ({
  address,
  role,
  setup: setup as object,
  disk,
});

/** The scenario's own zones, and more by the letters that follow. */
const zoneNames = (own: readonly string[], count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => own[index] ?? String.fromCharCode(97 + index));
