/** Generates the faults of a deployment, and the pairs of them that can interact. */

import {
  type MatrixFaultKind,
  machineFaultNouns,
} from "../../properties/fault-matrix/matrix-types.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { DeployedMachine } from "./deployed-machines.ts";

export interface GeneratedFault {
  readonly kind: MatrixFaultKind;
  readonly label: string;
  /** An entry of a file's timeline, without its times. */
  readonly entry: object;
  /** Faults of the same type are assumed to be equivalent. */
  readonly type: string;
  readonly machines: readonly DeployedMachine[];
  readonly role?: string | undefined;
  readonly minority?: readonly string[];
}

export interface FaultCombination {
  readonly faults: readonly GeneratedFault[];
  readonly isSimultaneous: boolean;
  /** The number of equivalent combinations. */
  readonly count: number;
}

const sharesGroup = (one: DeployedMachine, other: DeployedMachine): boolean =>
  one.groups.some((group) => other.groups.includes(group));

const listPairs = <Item>(items: readonly Item[]): (readonly [Item, Item])[] =>
  items.flatMap((one, index) => items.slice(index + 1).map((other) => [one, other] as const));

function listMachineFaults(machine: DeployedMachine): GeneratedFault[] {
  const { name, type, role, hasData, isGateway } = machine;
  const kinds = (Object.keys(machineFaultNouns) as (keyof typeof machineFaultNouns)[]).filter(
    (kind) => (isGateway ? kind === "crash" : hasData || kind !== "slow-disk"),
  );
  return kinds.map((kind) => ({
    kind: isGateway ? "gateway" : kind,
    label: `${machineFaultNouns[kind]} of ${name}`,
    entry: { [kind]: name, ...(kind === "slow-disk" && { factor: 100 }) },
    type: `${kind} ${type}`,
    machines: [machine],
    role,
  }));
}

/** @param areas the zones of each zone or Region */
function listAreaFaults(
  areas: readonly (readonly [string, readonly string[]])[],
  all: readonly DeployedMachine[],
): GeneratedFault[] {
  const listMachines = (zones: readonly string[]) => all.filter(({ zone }) => zones.includes(zone));
  const [first, second] = areas.map(
    ([, zones]) => listMachines(zones).filter(({ groups }) => groups.length > 0).length,
  );
  return areas.flatMap(([name, zones], index) => {
    const [prefix, machines] = [zones.length > 1 ? "region-" : "", listMachines(zones)] as const;
    const others = areas.map(([each]) => each).filter((each) => each !== name);
    const place = name.length === 1 ? `zone ${name}` : name;
    const outage = {
      kind: `${prefix}outage`,
      label: `outage of ${place}`,
      entry: { outage: name },
    } as const;
    const partition = {
      kind: `${prefix}partition`,
      label: `network partition ${areas.length === 2 ? `between ${areas[0]![0]} and ${areas[1]![0]}` : `of ${place}`}`,
      entry: { partition: [name, others] },
      minority: zones,
    } as const;
    // Two areas have only one network partition, whose minority is the smaller.
    const isCutOff =
      areas.length > 2 || (areas.length === 2 && index === (first! < second! ? 0 : 1));
    // The outage of a site that has only clients says nothing about the database.
    const hasServers = machines.some(({ isGateway }) => !isGateway);
    return [...(hasServers ? [outage] : []), ...(isCutOff ? [partition] : [])].map((each) => ({
      ...each,
      type: each.label,
      machines,
    }));
  });
}

export function listFaults(
  machines: readonly DeployedMachine[],
  zones: readonly string[],
  regions: Parameters<typeof listAreaFaults>[0],
): GeneratedFault[] {
  const links = listPairs(machines.filter(({ hasData }) => hasData))
    .filter((ends) => sharesGroup(...ends))
    .map(
      (ends): GeneratedFault => ({
        kind: "link",
        label: `broken link between ${ends[0].name} and ${ends[1].name}`,
        entry: { partition: ends.map(({ name }) => name) },
        type: ends.map(({ type }) => type).join("|"),
        machines: ends,
      }),
    );
  return [
    ...machines.flatMap(listMachineFaults),
    ...links,
    ...listAreaFaults(
      zones.map((zone) => [zone, [zone]]),
      machines,
    ),
    ...listAreaFaults(regions, machines).filter(({ kind }) => kind.startsWith("region-")),
  ];
}

/**
 * A pair ends with the crash of a member of a replication group that the first fault has weakened.
 *
 * @param isRequired selects the faults that are tried even if an equivalent one is
 */
export function combineFaults(
  faults: readonly GeneratedFault[],
  hasPairs: boolean,
  isRequired: (fault: GeneratedFault) => boolean,
): FaultCombination[] {
  const crashes = hasPairs ? faults.filter(({ kind }) => kind === "crash") : [];
  const interact = ([
    { kind, machines },
    {
      machines: [target],
    },
  ]: readonly [GeneratedFault, GeneratedFault]) =>
    /crash|outage|partition|link/.test(kind) &&
    machines.some((each) => sharesGroup(each, target!)) &&
    !(/crash|outage/.test(kind) && machines.includes(target!));
  const merge = (all: readonly (readonly GeneratedFault[])[], isSimultaneous = false) =>
    Array.from(
      groupBy(all, ([one, other]) =>
        other
          ? `${one!.type} ${other.type} ${one!.machines.includes(other.machines[0]!)}`
          : one![isRequired(one!) ? "label" : "type"],
      ).values(),
      (same) => ({ faults: same[0]!, isSimultaneous, count: same.length }),
    );
  return [
    { faults: [], isSimultaneous: false, count: 1 },
    ...merge(faults.map((each) => [each])),
    ...merge(listPairs(crashes).filter(interact), true),
    ...merge(
      faults.flatMap((first) => crashes.map((second) => [first, second] as const).filter(interact)),
    ),
  ];
}
