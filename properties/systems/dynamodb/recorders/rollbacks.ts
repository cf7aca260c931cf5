/** With a write quorum of one, a new leader can lack records that its predecessor committed. */

import type { Step } from "../../../../sim/kernel/observer.ts";
import { listenPerInstance } from "../../../../sim/kernel/subscription.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Recorder } from "../../../contracts/system-checks.ts";
import { listReplicationGroups } from "../groups/replication-groups.ts";
import { commitSteps, type LogCursors, readNewlyCommitted } from "./committed-records.ts";

export function recordRollbacks(): Recorder {
  /** By partition and position, the committed record with the highest ballot. */
  const logs = new Map<string, Map<number, LogRecord>>();
  const replaced: RequestId[] = [];
  const followCommits = (cursors: LogCursors) => (step: Step) => {
    const { state } = step.by(replica)!.actor;
    const { partition = "" } = state.setup;
    if (!logs.has(partition)) logs.set(partition, new Map());
    const log = logs.get(partition)!;
    for (const record of readNewlyCommitted(cursors, state)) {
      const known = log.get(record.lsn) ?? record;
      const [older, newer] = known.ballot > record.ballot ? [record, known] : [known, record];
      if (older.request !== newer.request) replaced.push(older.request);
      log.set(record.lsn, newer);
    }
  };
  return {
    measures: () => ({}),
    observer: {
      watches: [replica],
      onStep: listenPerInstance((first) =>
        first.by(replica)!.actor.state.setup.config.writeQuorum === 1
          ? [{ subscription: commitSteps, onStep: followCommits(new Map()) }]
          : [],
      ),
    },
    rolledBackRequests(world) {
      const groups = logs.size === 0 ? [] : listReplicationGroups(world);
      const beyondLog = groups.flatMap(({ partition, views }) => {
        const leader = views.find(({ state }) => state.role === "leader")?.state;
        return [...(logs.get(partition)?.values() ?? [])].filter(
          ({ lsn, ballot }) => leader && ballot < leader.promised && lsn > leader.log.last,
        );
      });
      return [...replaced, ...beyondLog.map(({ request }) => request)].filter((id) => id >= 0);
    },
  };
}
