/** Decides how a client's writes are read back, and by which client. */

import type { ReadBackSetup } from "../../../../sim/client/client-state.ts";
import { isRecorded, type Resolved } from "../../../../sim/client/workload/workload.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import { type Duration, us } from "../../../../sim/kernel/time.ts";
import type { Topology } from "../../scenario.ts";

interface ClientGroup {
  readonly workload: Resolved;
  readonly clients: readonly { readonly zone: string; readonly address: Address }[];
}

/**
 * @param peer the writer's position in its group
 * @param until the end of the run's workload, so that a later phase can read back an earlier one
 * @throws RangeError if no client can be the remote reader
 */
export function setUpReadBack(
  group: ClientGroup,
  peer: number,
  groups: readonly ClientGroup[],
  regions: NonNullable<Topology["regions"]>,
  until: Duration,
): ReadBackSetup {
  const { workload } = group;
  const { remote } = workload.readBack!;
  // A recorded script has only times, which must show that the read followed the acknowledgment.
  const after = us(Math.max(1, workload.readBack!.after));
  const drawn = isRecorded(workload) ? workload.original : workload;
  const index = drawn && !isRecorded(drawn) ? drawn.queries?.index : undefined;
  const local = { after, until, reads: workload.reads, ...(index && { index }) };
  if (!remote) return local;

  const hasRegions = Object.keys(regions).length > 1;
  const findSite = (zone: string) =>
    (hasRegions && Object.values(regions).find((zones) => zones.includes(zone))) || zone;
  const home = findSite(group.clients[peer]!.zone);
  const listRemote = ({ clients, workload: { table } }: ClientGroup) =>
    stripRegion(table) === stripRegion(workload.table)
      ? clients.flatMap(({ zone, address }) =>
          findSite(zone) === home ? [] : { reader: address, ...(table && { table }) },
        )
      : [];
  const own = listRemote(group);
  const readers = own.length > 0 ? own : groups.flatMap(listRemote);
  if (readers.length > 0) return { ...local, ...readers[peer % readers.length]! };
  throw new RangeError(
    hasRegions
      ? "readBack.remote needs clients in two Regions: add a tenant or clients in another one, or give the table allRegions"
      : "readBack.remote needs clients in two zones: add clients to another one",
  );
}

/** The replicas of a global table have names such as "eu:orders". */
const stripRegion = (table: string | undefined) => table?.slice(table.indexOf(":") + 1);
