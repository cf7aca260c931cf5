import { isWrite } from "../../../sim/client/history.ts";
import { getFaultEnd } from "../../../sim/faults/schedule.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";

/** Under these faults, a replica is slow but the failure detector can still consider it up. */
const slowingFaults = ["slow-link", "packet-loss"];
const slowReadMarks = ["speculative-retry", "read-timed-out", "search-timed-out"];

/** Warns if clients read during such a fault, and a coordinator then waited too long for a replica. */
export function listSnitchWarnings({
  faults,
  history,
  lastMarked,
}: RunConditions): readonly string[] {
  const hasSlowReads = faults.some(
    (fault) =>
      slowingFaults.includes(fault.kind) &&
      slowReadMarks.some((mark) => (lastMarked.get(mark) ?? 0) > fault.from) &&
      history.operations.some(
        (each) => !isWrite(each) && each.invoked >= fault.from && each.invoked < getFaultEnd(fault),
      ),
  );
  if (!hasSlowReads) return [];
  return [
    "Cassandra's dynamic snitch is not modeled, so coordinators keep reading from slow replicas. A real cluster with enough healthy replicas may have fewer slow or failed reads.",
  ];
}
