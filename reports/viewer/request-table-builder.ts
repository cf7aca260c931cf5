/** Builds the request table of a case, and chooses the rows that fit into a page. */

import { selectRequests } from "../../properties/outcome/request-selection.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import {
  classifyFailure,
  classifyRequest,
  mayWrite,
  requestClasses,
} from "../../sim/client/request-classes.ts";
import { classifyUnserved } from "../../sim/client/unserved.ts";
import { chooseSlowLatency, listClientRequests } from "./request-outcomes.ts";
import { type RequestTable, requestFlags } from "./request-table.ts";

/** The cases of a page share this limit. An attempt takes about 20 bytes without its path. */
const maxAttempts = 20_000;

export function buildRequestRows(recording: CaseRecording, caseCount: number) {
  const allRequests = buildRequestTable(recording);
  const selectedRequests = selectRequests(recording, maxAttempts / caseCount);
  const ids = new Set<number>(selectedRequests.map(([first]) => first!.retryOf ?? first!.request));
  const rows = [...allRequests.id.keys()].filter((row) => ids.has(allRequests.id[row]!));
  const requests = { ...allRequests };
  for (const column of ["id", "start", "end", "client", "requestClass", "flags"] as const)
    requests[column] = rows.map((row) => allRequests[column][row]!);
  return { allRequests, requests, selectedRequests };
}

const listAffected = ({ result, incidentRequests }: CaseRecording, wanted: string): Set<number> =>
  new Set(
    result.facts.incidents?.flatMap(
      ({ kind, id }) => (kind === wanted && incidentRequests?.[id]) || [],
    ),
  );

function buildRequestTable(recording: CaseRecording): RequestTable {
  const requests = listClientRequests(recording);
  const slowLatency = chooseSlowLatency([requests]);
  const lostWrites = listAffected(recording, "loss");
  const staleReads = listAffected(recording, "stale-reads");
  const clients = [...new Set(requests.map(({ last }) => last.process))].sort((one, other) =>
    one < other ? -1 : 1,
  );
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
    requestClass: requests.map(({ last }) => requestClasses.indexOf(classifyRequest(last))),
    flags: requests.map(({ last, latency, isStale }) => {
      const flags = (mayWrite(last) ? write : 0) | (lostWrites.has(last.request) ? lost : 0);
      const cause = classifyFailure(last)?.cause;
      const kind = cause && requestFlags[classifyUnserved(last)!];
      if (kind) return flags | kind | (cause === "throttled" ? throttled : failed);
      return (
        flags |
        (isStale || staleReads.has(last.request) ? stale : 0) |
        (latency > slowLatency ? slow : 0)
      );
    }),
  };
}
