/** Names DynamoDB's partitions for the playground, and derives their leaders and events. */

import { parseResourceName } from "../../../../properties/systems/dynamodb/resource-names.ts";
import type { NodeStatus } from "../../../../reports/browser/lab-protocol.ts";
import type { DeployedTable } from "../../../../scenarios/engine/described-table.ts";
import { instantText } from "../../../../sim/parts/text/number-text.ts";
import type { FleetPartition } from "./lab-fleet.ts";

export interface NamedPartition extends FleetPartition {
  /** Such as "P1" or "GSI P2.1". It is unique within a Region. */
  readonly name: string;
  readonly region: string | undefined;
  /** The name of the GSI, if the partition belongs to one. */
  readonly index: string | undefined;
  /** The node that leads the partition over time. */
  readonly leaders: readonly NodeStatus[];
  readonly events: readonly PartitionEvent[];
}

export interface PartitionEvent {
  readonly at: number;
  readonly text: string;
}

/** Numbers the partitions of each table and GSI. The child of a split follows its parent. */
export function namePartitions(
  partitions: readonly FleetPartition[],
  described: DeployedTable | undefined,
): readonly NamedPartition[] {
  const resources = partitions.map(({ table }) => parseResourceName(table));
  const hasExactlyOne = (kind: string) =>
    new Set(resources.filter((each) => each.kind === kind).map(({ name }) => name)).size === 1;
  const [hasOneTable, hasOneIndex] = [hasExactlyOne("table"), hasExactlyOne("gsi")];
  const countByTable = new Map<string, number>();
  const named = new Map<string, NamedPartition>();
  for (const partition of partitions.map((each) => trimEarlyStates(each, described))) {
    const { id, table, states } = partition;
    const { kind, name: resource, region } = parseResourceName(table);
    const parent = named.get(id.replace(/\.\d+$/, ""));
    if (parent === undefined) countByTable.set(table, (countByTable.get(table) ?? 0) + 1);
    const isUnambiguous = kind === "gsi" ? hasOneIndex : hasOneTable;
    const shortPrefix = kind === "gsi" ? "GSI " : "";
    const name =
      parent === undefined
        ? `${isUnambiguous ? shortPrefix : `${resource} `}P${countByTable.get(table)}`
        : parent.name + id.slice(parent.id.length);
    const createEvent = (at: number, text: string) => ({
      at,
      text: `At ${instantText(at, 1)}, ${text}${region === undefined ? "" : ` in ${region}`}.`,
    });
    const events = [
      ...(parent ? [createEvent(states[0]!.from, `${name} split from ${parent.name}`)] : []),
      ...listReplacements(partition).map(({ at, added, removed }) =>
        createEvent(at, `${added} replaced ${removed} as a replica of ${name}`),
      ),
    ];
    const index = kind === "gsi" ? resource : undefined;
    named.set(id, { ...partition, name, region, index, leaders: listLeaders(partition), events });
  }
  const tables = [...countByTable.keys()];
  const regions = resources.map(({ region }) => region);
  return [...named.values()].sort(
    (one, other) =>
      regions.indexOf(one.region) - regions.indexOf(other.region) ||
      tables.indexOf(one.table) - tables.indexOf(other.table) ||
      one.name.localeCompare(other.name, "en", { numeric: true }),
  );
}

/** Drops a GSI's states from before it is added, because the model creates it at the start. */
function trimEarlyStates(
  partition: FleetPartition,
  table: DeployedTable | undefined,
): FleetPartition {
  const { kind, name } = parseResourceName(partition.table);
  const addedAt = table?.indexes.find((each) => kind === "gsi" && each.name === name)?.addedAt ?? 0;
  const states = partition.states
    .filter((_, index, all) => (all[index + 1]?.from ?? Number.POSITIVE_INFINITY) > addedAt)
    .map((state) => ({ ...state, from: Math.max(state.from, addedAt) }));
  return { ...partition, states };
}

/** A replica counts as replaced once the group has its original size again. */
function listReplacements({ states }: FleetPartition) {
  let previousMembers = states[0]?.members ?? [];
  return states.flatMap(({ from, members }) => {
    if (members.length !== previousMembers.length) return [];
    const added = members.filter((node) => !previousMembers.includes(node)).join(" and ");
    const removed = previousMembers.filter((node) => !members.includes(node)).join(" and ");
    previousMembers = members;
    return added === "" ? [] : [{ at: from, added, removed }];
  });
}

const listLeaders = ({ states }: FleetPartition): readonly NodeStatus[] =>
  states
    .map(({ from, replicas }) => {
      const leader = replicas.find(({ look }) => look === "serving");
      return { from, text: leader?.node ?? "no leader", look: leader?.look ?? "electing" };
    })
    .filter(({ text }, index, all) => text !== all[index - 1]?.text);

const maxReplicasPerNode = 8;

/** Lists the replicas on a node over time, with its leaders first. */
export function listNodeReplicas(
  partitions: readonly NamedPartition[],
  node: string,
): readonly NodeStatus[] {
  const isOnNode = (replica: { readonly node: string }) => replica.node === node;
  const own = partitions.filter(({ states }) =>
    states.some(({ replicas }) => replicas.some(isOnNode)),
  );
  const times = new Set([0, ...own.flatMap(({ states }) => states.map(({ from }) => from))]);
  return [...times]
    .sort((one, other) => one - other)
    .map((time) => {
      const hostedReplicas = own.flatMap(({ name, states }) => {
        const replica = states.findLast(({ from }) => from <= time)?.replicas.find(isOnNode);
        return replica ? [{ text: `${name} ${replica.text}`.trim(), look: replica.look }] : [];
      });
      const leaders = hostedReplicas.filter(({ look }) => look === "serving");
      const hidden = hostedReplicas.length - maxReplicasPerNode;
      const replicas = [
        ...[...new Set([...leaders, ...hostedReplicas])].slice(0, maxReplicasPerNode),
        ...(hidden > 0 ? [{ text: `${hidden} more`, look: "standby" }] : []),
      ];
      return leaders.length > 0
        ? { from: time, text: "leader", look: "serving", replicas }
        : {
            from: time,
            text: hostedReplicas.length > 0 ? "follower" : "spare",
            look: "standby",
            replicas,
          };
    });
}
