/**
 * Measures whether the committed writes of a key are logged in the order in which they reached a
 * leader.
 */

import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { RecentMap } from "../../../../sim/parts/collections/recent-map.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { type LogCursors, readNewlyCommitted } from "./committed-records.ts";
import type { Gauge, ReplicaStep } from "./gauge.ts";

interface GroupArrivals {
  /** The arrival number of each write that the group's leaders accepted, by request ID. */
  readonly arrivalByRequest: RecentMap<RequestId, number>;
  /** This count is also the next arrival number. */
  acceptedWrites: number;
  /** The arrival number of each key's newest committed write. */
  readonly lastArrivalByKey: Map<string, number>;
}

/**
 * `writesCheckedForOrder` counts the committed writes whose arrival was observed. `writesOutOfOrder` counts
 * those that arrived before, or duplicate, an earlier committed write of the same key.
 */
export function createArrivalOrderGauge(): Gauge {
  const groups = new Map<string, GroupArrivals>();
  const cursors: LogCursors = new Map();
  let checked = 0;
  let outOfOrder = 0;
  return {
    subscription: subscribe(replica, { receives: ["forward"], changes: ["committed"] }),
    after(step, groupName) {
      let group = groups.get(groupName);
      if (group === undefined) {
        group = createGroupArrivals();
        groups.set(groupName, group);
      }
      recordArrival(group, step);
      for (const record of readNewlyCommitted(cursors, step.actor.state)) {
        const arrival = group.arrivalByRequest.get(record.request);
        if (arrival === undefined) continue;
        checked += 1;
        if (arrival <= getLastArrival(group, record)) outOfOrder += 1;
        else group.lastArrivalByKey.set(record.key, arrival);
      }
    },
    measures: () =>
      checked === 0
        ? {}
        : {
            writesCheckedForOrder: { value: checked, unit: "count" },
            writesOutOfOrder: { value: outOfOrder, unit: "count" },
          },
  };
}

/**
 * The number of arrivals to remember. It far exceeds the number of writes that can be uncommitted
 * or duplicated.
 */
const windowSize = 1 << 13;

const createGroupArrivals = (): GroupArrivals => ({
  arrivalByRequest: new RecentMap(windowSize),
  acceptedWrites: 0,
  lastArrivalByKey: new Map(),
});

const getLastArrival = ({ lastArrivalByKey }: GroupArrivals, { key }: LogRecord): number =>
  lastArrivalByKey.get(key) ?? -1;

/**
 * Assigns an arrival number if this step accepted a write forwarded by a router. An
 * accepted write is the last record of the log. A rejected write does not count as an arrival.
 */
function recordArrival(group: GroupArrivals, { actor: { state }, event }: ReplicaStep): void {
  if (event?.kind !== "message" || event.message.kind !== "forward") return;
  const { request } = event.message.request;
  const isAccepted = recordAt(state.log, state.log.last)?.request === request;
  if (!isAccepted || group.arrivalByRequest.get(request) !== undefined) return;
  group.arrivalByRequest.set(request, group.acceptedWrites);
  group.acceptedWrites += 1;
}
