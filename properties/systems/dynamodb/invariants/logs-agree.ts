import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import { commitSteps } from "../recorders/committed-records.ts";
import { formatRequestLabel } from "../request-label.ts";

/** The number of recent positions to remember. It far exceeds any replica's lag. */
const windowSize = 1 << 15;

/**
 * Compares committed records by content and ignores ballots, because a later leader proposes the
 * same record again under its own ballot.
 */
export const logsAgree = defineInvariant({
  name: "logs-agree",
  label: "replica logs agree",
  aspect: "consistency",
  violation: "replicas diverged",
  statement: "All replicas commit the same record at each log position.",
  source: "ATC '22, §3 (followers apply in the leader's order); Paxos: one value per position",
  watches: [replica],
  subscriptions: [commitSteps],
  groupBy: getGroupName,
  createCheck({ count }) {
    const recentRecords: LogRecord[] = [];
    const committed = new Map<string, number>();
    return ({ actor }) => {
      const { address, state } = actor;
      const known = committed.get(address) ?? 0;
      if (state.committed === known) return undefined;
      committed.set(address, state.committed);
      for (let lsn = known + 1; lsn <= state.committed; lsn += 1) {
        const record = recordAt(state.log, lsn);
        if (record === undefined) continue;
        count();
        const before = recentRecords[lsn % windowSize];
        if (before === undefined || before.lsn < lsn) recentRecords[lsn % windowSize] = record;
        else if (before.lsn === lsn && !isSame(before, record)) {
          return `${address} committed ${describeRecord(record)} at position ${lsn}, where ${describeRecord(before)} was already committed`;
        }
      }
      return undefined;
    };
  },
});

const isSame = (left: LogRecord, right: LogRecord): boolean =>
  left.request === right.request &&
  left.key === right.key &&
  left.value === right.value &&
  isEqual(left.order, right.order) &&
  isEqual(left.extras, right.extras);

const isEqual = (left: object | undefined, right: object | undefined): boolean =>
  left === right || JSON.stringify(left) === JSON.stringify(right);

const describeRecord = ({ request, key, value }: LogRecord): string =>
  key === ""
    ? "a leader's internal record"
    : `${formatRequestLabel(request)} ${key}=${value ?? "none"}`;
