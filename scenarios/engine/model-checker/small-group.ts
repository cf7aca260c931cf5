import {
  type ClientOptions,
  clientEnvironment,
} from "../../../properties/checks/model-checker/client-environment.ts";
import {
  getSystemChecks,
  getSystemDriver,
  type SmallGroup,
} from "../../../properties/contracts/system-checks.ts";
import type { PlayerWithDisk } from "../../../sim/kernel/search/rows.ts";
import type { System, Zone } from "../../../sim/kernel/system.ts";
import type { Placement } from "../../../sim/kernel/topology.ts";
import type { Scenario } from "../scenario.ts";

/** A group of replicas small enough for the model checker to explore every event ordering. */
export interface ExplorableGroup {
  /** The roles to explore, each with its initial disk. */
  readonly players: readonly PlayerWithDisk[];
  /** Creates the environment, which sends the client requests and checks each step. */
  readonly environment: (
    operations: number,
    members: number,
    options?: ClientOptions,
  ) => ReturnType<SmallGroup["environment"]>;
  /** True if the group size does not depend on the requested number of machines. */
  readonly isFixed?: boolean;
  /** Present if the group is a whole deployment, of which only linearizability is checked. */
  readonly deployment?: {
    readonly machines: number;
    readonly skippedInvariants: readonly string[];
  };
}

/**
 * Deploys the replicas of the scenario's first case on the given number of machines, with setting
 * overrides.
 *
 * @throws RangeError with a user-facing message if the system has no small group, the scenario has
 * more than one group, or a setting does not exist
 */
export function buildSmallGroup(
  { name, cases, topology }: Scenario,
  machines: number | undefined,
  changes: Readonly<Record<string, string>>,
): ExplorableGroup {
  const system = cases[0]?.system.with(changes);
  const smallGroup = system && getSystemChecks(system).smallGroup;
  if (system === undefined || smallGroup === undefined) {
    throw new RangeError(
      `${name} cannot be explored: the model checker does not support ${system?.name ?? "it"}. It supports one DynamoDB replication group (as in leader-crash), single-copy, and systems made with protocol(). Use "quorate sweep ${name} --faults random" instead`,
    );
  }
  const scenarioZones = topology.zones.map((zone) => zone.name);
  const zones = listZoneNames(scenarioZones, machines ?? 3).map((zone) => ({
    name: zone,
    machines: 1,
  }));
  if ("isWholeDeployment" in smallGroup) {
    return layOutDeployment(system, machines === undefined ? topology.zones : zones);
  }
  const { placements } = system.deploy({ zones, clients: 2 });
  const replicas = placements.filter((placement) => smallGroup.hasMember(placement));
  if (replicas.length !== (smallGroup.size ?? zones.length)) {
    throw new RangeError(
      `${name} cannot be explored: expected a scenario with a single replication group, such as leader-crash`,
    );
  }
  return {
    players: replicas.map(toPlayer),
    environment: smallGroup.environment,
    isFixed: smallGroup.size !== undefined,
  };
}

/** The search encodes a role's index in four bits. */
const maxRoles = 16;

function layOutDeployment(system: System, zones: readonly Zone[]): ExplorableGroup {
  const { placements, entry, hostable = [] } = system.deploy({ zones, clients: 2 });
  const reject = (reason: string): never => {
    throw new RangeError(`${system.name} cannot be explored: ${reason}`);
  };
  if (hostable.length > 0) reject("roles that host other roles are not supported");
  if (placements.some(({ role }) => role.readOpaqueState !== undefined))
    reject('the state of a program() cannot be copied. Use "quorate fuzz" instead');
  if (placements.length > maxRoles) reject(`it has more than ${maxRoles} roles; try --machines 3`);
  if (getSystemDriver(system).reads.strong !== "linearizable") {
    reject(
      "its strong reads are not declared linearizable; give it other checks in checks.smallGroup",
    );
  }
  const entries = Object.values(entry).map((address) => {
    const index = placements.findIndex((placement) => placement.address === address);
    return index < 0 ? reject(`its entry point ${address} is not the address of a role`) : index;
  });
  return {
    players: placements.map(toPlayer),
    environment: (operations, members, options) =>
      clientEnvironment(operations, members, { ...options, entries }),
    deployment: {
      machines: new Set(placements.map(({ machine }) => machine)).size,
      skippedInvariants: getSystemChecks(system).invariants.map(({ name }) => name),
    },
  };
}

const toPlayer = ({ address, role, setup, disk = [] }: Placement): PlayerWithDisk => ({
  address,
  role,
  setup: setup as object,
  disk,
});

/** Returns the scenario's zone names, followed by single-letter names if more are needed. */
const listZoneNames = (scenarioZones: readonly string[], count: number): readonly string[] =>
  Array.from(
    { length: count },
    (_, index) => scenarioZones[index] ?? String.fromCharCode(97 + index),
  );
