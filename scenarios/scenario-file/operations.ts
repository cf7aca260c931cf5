/** Reads an operator's steps in the timeline that change the topology, and `clientFailover`. */

import type { RegionRouting } from "../../sim/client/client-state.ts";
import type { MembershipChange } from "../../sim/kernel/system.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import type { TableAction } from "./deployment/table-actions.ts";
import type { FileTopology } from "./deployment/topology.ts";
import { clientFailoverSchema } from "./schema/topology-schema.ts";

/** Adds the steps to the topology. */
export function applyOperations(
  layout: FileTopology,
  table: DeployedTable,
  actions: readonly TableAction[],
): FileTopology {
  const membership = readMembership(layout, actions);
  const switches = actions.filter(({ kind }) => kind === "switch-region");
  const regionRouting = readRouting(layout, table, switches);
  const drains = actions
    .filter(({ kind }) => kind === "drain-node")
    .map(({ step, value }) => ({ ...step, node: value.string("the name of a storage node") }));
  const topology = {
    ...layout.topology,
    ...(membership.length > 0 && { membership }),
    ...(drains.length > 0 && { drains }),
    ...(regionRouting && { regionRouting }),
  };
  return { ...layout, topology };
}

function readMembership({ zones }: FileTopology, actions: readonly TableAction[]) {
  const names = zones.flatMap(({ name, machines }) =>
    Array.from({ length: machines }, (_, index) => `storage-${name}-${index + 1}`),
  );
  const changes: MembershipChange[] = [];
  for (const { kind, at, step, value, streaming } of actions) {
    if (kind !== "join" && kind !== "remove") continue;
    const name = value.string("a node such as storage-a-2");
    const machine =
      [name, `${name}-1`].find((each) => names.includes(each)) ??
      value.fail(
        `topology, which must also count the nodes that join, has no node "${name}"${didYouMean(name, names)}`,
      );
    const earlier = changes.findLast((each) => each.machine === machine);
    if (earlier && (kind === "join" || earlier.kind === "remove" || earlier.at === at))
      value.fail(
        `${machine} already has a ${earlier.kind} entry: a node can join once, and be removed once after that`,
      );
    changes.push({ kind, machine, ...step, ...(streaming && { streaming: streaming.boolean() }) });
  }
  return changes;
}

function readRouting(
  { clientFailover }: FileTopology,
  table: DeployedTable,
  actions: readonly TableAction[],
): RegionRouting | undefined {
  const first = clientFailover ?? actions[0]?.value;
  if (first === undefined) return undefined;
  const regions =
    table.regions?.filter((name) => name !== table.strong?.witness) ??
    first.fail(`${first.key} applies only to a global table: list at least two regions`, "key");
  const { afterFailures, failBackAfter } = clientFailover?.fields(clientFailoverSchema) ?? {};
  if (afterFailures === undefined) clientFailover?.expected("a mapping such as {afterFailures: 3}");
  if (failBackAfter?.duration() === 0) failBackAfter.expected("a time above 0s");
  const switches = actions.map(({ step, value }, index) => {
    const region = value.oneOf([...regions, "home"], "a Region with a replica, or home");
    if (region === (actions[index - 1]?.value.value ?? "home"))
      value.fail(`the switch has no effect, because the clients already prefer ${region}`);
    return { ...step, ...(regions.includes(region) && { region }) };
  });
  return {
    regions,
    afterFailures: afterFailures?.number(clientFailoverSchema.properties.afterFailures),
    failBackAfter: failBackAfter?.duration(),
    switches,
  };
}
