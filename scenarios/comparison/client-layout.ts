/**
 * Moves the shared requests to a column's clients. A Region is three zones and its own replica of
 * the table for DynamoDB, but one data center for the other databases.
 */

import type { AnyCall } from "../../sim/client/call.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import type { SortKey } from "../../sim/parts/items/primary-key.ts";
import {
  type Case,
  type Scenario,
  type Tenant,
  type Topology,
  withCaseSetup,
} from "../engine/scenario.ts";
import { clientName, type Script, type ScriptClient } from "../engine/shrinking/script.ts";

export interface ClientLayout {
  readonly topology: Topology;
  /** The workload of the topology's clients. */
  readonly workload: Workload | undefined;
  readonly tenants: readonly Tenant[];
}

export function getClientLayout(shared: Scenario, scenarioCase: Partial<Case>): ClientLayout {
  const { topology, workload, tenants = [] } = withCaseSetup(shared, scenarioCase);
  return {
    topology,
    workload: scenarioCase.workload ?? workload,
    tenants: scenarioCase.tenants ?? tenants,
  };
}

export const mapLayoutWorkloads = (
  { topology, workload, tenants }: ClientLayout,
  change: (workload: Workload) => Workload,
): ClientLayout => ({
  topology,
  workload: workload && change(workload),
  tenants: tenants.map((tenant) => ({ ...tenant, workload: change(tenant.workload) })),
});

interface LocatedClient {
  readonly client: ScriptClient;
  /** The client's Region, or its zone if the topology has no Regions. */
  readonly site: string;
  readonly workload: Workload;
}

function listClients({ topology, workload, tenants }: ClientLayout): readonly LocatedClient[] {
  const { zones, regions = {} } = topology;
  return zones.flatMap(({ name: zone, clients = 0 }) => {
    const site = Object.keys(regions).find((name) => regions[name]!.includes(zone)) ?? zone;
    const locate = (count: number, workload: Workload, tenant?: string) =>
      Array.from({ length: count }, (_, index) => ({
        client: { ...(tenant !== undefined && { tenant }), zone, seat: index + 1 },
        site,
        workload,
      }));
    return [
      ...(workload === undefined ? [] : locate(clients, workload)),
      ...tenants.flatMap((each) => locate(each.zones[zone] ?? 0, each.workload, each.name)),
    ];
  });
}

/**
 * Gives each request to the client of the same name, or else to one at the same site, and directs
 * it to that client's table.
 *
 * @throws RangeError if the target has no client at one of the source's sites
 */
export function moveRequests(script: Script, source: ClientLayout, target: ClientLayout): Script {
  const [senders, receivers] = [listClients(source), listClients(target)];
  const moves = new Map(
    senders.map((sender) => {
      const name = clientName(sender.client);
      const isNearby = ({ site }: LocatedClient) => site === sender.site;
      const nearby = receivers.filter(isNearby);
      const receiver =
        nearby.find(({ client }) => clientName(client) === name) ??
        nearby[senders.filter(isNearby).indexOf(sender) % nearby.length];
      if (receiver === undefined) throw new RangeError(`it has no clients in ${sender.site}`);
      return [name, { sender, receiver }];
    }),
  );
  return {
    ...script,
    zones: target.topology.zones,
    tenants: target.tenants.map(({ name, zones }) => ({ name, zones })),
    operations: script.operations.map((operation) => {
      const { sender, receiver } = moves.get(clientName(operation))!;
      const { at, call } = operation;
      return { at, call: moveCall(call, sender.workload, receiver.workload), ...receiver.client };
    }),
  };
}

/**
 * Rewrites a request of one workload for another database's version of that workload, which may
 * have another table, no sort key, or another read level for its index.
 */
function moveCall(call: AnyCall, source: Workload, target: Workload): AnyCall {
  const dropsSortKey = hasSortKey(source) && !hasSortKey(target);
  const moved =
    source.table === undefined && target.table === undefined && !dropsSortKey
      ? call
      : mapItems(call, ({ table = source.table, sort, ...item }) => {
          const name = table === source.table ? target.table : table;
          return {
            ...(name !== undefined && { table: name }),
            ...item,
            ...(sort !== undefined && !dropsSortKey && { sort }),
          };
        });
  const reads = isRecorded(target) ? undefined : target.queries?.index?.reads;
  return moved.kind === "query" && moved.index !== undefined && typeof reads === "string"
    ? { ...moved, consistency: reads }
    : moved;
}

const hasSortKey = (workload: Workload): boolean =>
  !isRecorded(workload) && workload.sort !== undefined;

interface ItemPlace {
  readonly table?: string | undefined;
  readonly sort?: SortKey | undefined;
}

function mapItems(call: AnyCall, change: (item: ItemPlace) => ItemPlace): AnyCall {
  const inTable = <Item extends object>(item: Item): Item => change(item) as Item;
  switch (call.kind) {
    case "transact-write":
      return { ...call, actions: call.actions.map(inTable) };
    case "transact-get":
      return { ...call, items: call.items.map(inTable) };
    case "get":
    case "put": {
      const { move } = call;
      const transfer = move && {
        move: { ...move, from: inTable(move.from), to: inTable(move.to) },
      };
      return inTable({ ...call, ...transfer });
    }
    default:
      return inTable(call);
  }
}
