/** Builds the request table of a case, and chooses the rows that fit into a page. */

import type { CaseRecording } from "../../properties/result.ts";
import { isServed, isThrottled, mayWrite } from "../../sim/client/request-classes.ts";
import { chooseSlowLatency, listClientRequests } from "../lead/requests/request-outcomes.ts";
import { type RequestTable, requestFlags } from "../viewer/request-table.ts";

export function buildRequestTable(recording: CaseRecording): RequestTable {
  const requests = listClientRequests(recording);
  const slowLatency = chooseSlowLatency([requests]);
  const lostWrites = new Set<number>(recording.impact?.lostWrites);
  const clients = [...new Set(requests.map(({ last }) => last.process))].sort();
  const clientIndexes = new Map(clients.map((name, index) => [name, index]));
  const { write, failed, throttled, stale, lost, slow } = requestFlags;
  return {
    total: requests.length,
    slowLatency,
    clients,
    id: requests.map(({ last }) => last.retryOf ?? last.request),
    start: requests.map(({ invoked }) => invoked),
    end: requests.map(({ invoked, latency }) => invoked + latency),
    client: requests.map(({ last }) => clientIndexes.get(last.process)!),
    flags: requests.map(({ last, latency, isStale }) => {
      const flags = (mayWrite(last) ? write : 0) | (lostWrites.has(last.request) ? lost : 0);
      if (!isServed(last)) return flags | (isThrottled(last) ? throttled : failed);
      return flags | (isStale ? stale : 0) | (latency > slowLatency ? slow : 0);
    }),
  };
}
