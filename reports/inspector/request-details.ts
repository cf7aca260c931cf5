/**
 * What a page knows about each request beyond its row in the request table. To keep the page small,
 * most fields are arrays with one entry per row, and texts are indexes into `texts`. Times are in µs.
 */

import type { Hop, RequestPaths } from "../../properties/results/request-paths.ts";
import type { Span } from "../viewer/chart.ts";
import type { RequestTable } from "../viewer/request-table.ts";

export interface RequestDetails extends Pick<RequestPaths, "hops" | "messages"> {
  /** Repeated texts, to which the columns refer by index. */
  readonly texts: readonly string[];
  /** Requests outside the workload, such as final reads. Their rows follow those of the table. */
  readonly others: readonly { id: number; start: number; client: string }[];
  readonly summaries: readonly string[];
  /** `id` is relative to the first attempt, and `backoff` to the end of the previous one. */
  readonly attempts: readonly (readonly [
    id: number,
    backoff: number,
    length: number,
    result: number,
  ])[][];
  /** The indexes of the sentences that explain the result. */
  readonly reasons: readonly (readonly number[])[];
  /** The write that was missed or that replaced this one, relative to this ID. 0 if there is none. */
  readonly related: readonly number[];
  /** For each attempt, the indexes of its path's `hops`. Empty if the path was omitted. */
  readonly pathHops: readonly (readonly number[])[][];
  /** The duration of each of those hops. */
  readonly pathLengths: readonly (readonly number[])[][];
  /** `rowDeltas` lists the affected rows, each as the distance from the previous one. */
  readonly incidents: readonly { id: string; text: string; rowDeltas: readonly number[] }[];
  readonly faults: readonly (Span & { text: string })[];
  readonly statuses: readonly (Span & {
    role: string;
    as: string;
    group: string | undefined;
    isLeader: boolean;
  })[];
  /** The number of replicas that a failed request needed, or 0 if that does not apply. */
  readonly quorums: readonly number[];
  readonly traceCommand: string;
}

export interface CaseRequests {
  readonly number: number;
  readonly table: RequestTable;
  readonly details: RequestDetails;
}

export interface PathStep extends Hop {
  readonly start: number;
  readonly end: number;
  readonly parent?: PathStep | undefined;
}

export interface InspectedAttempt {
  readonly id: number;
  readonly start: number;
  readonly end: number;
  readonly backoff: number;
  readonly result: string;
  readonly steps: readonly PathStep[];
  /** The steps that led to the response, without gaps. Empty if there was no response. */
  readonly criticalPath: readonly PathStep[];
}

export type InspectedRequest = ReturnType<typeof readRequest>;

export const readRow = ({ table, details }: CaseRequests, row: number) => ({
  id: table.id[row]!,
  start: table.start[row]!,
  client: table.clients[table.client[row]!]!,
  flags: table.flags[row] ?? 0,
  summary: details.summaries[row]!,
  ...details.others[row - table.id.length],
});

export function readRequest(data: CaseRequests, row: number) {
  const { details } = data;
  const request = readRow(data, row);
  let end = request.start;
  const attempts = details.attempts[row]!.map(
    ([id, backoff, length, result], index): InspectedAttempt => {
      const start = end + backoff;
      end = start + length;
      const steps: PathStep[] = [];
      for (const [at, hopIndex] of (details.pathHops[row]![index] ?? []).entries()) {
        const hop = details.hops[hopIndex]!;
        const parent = steps[at - hop.back];
        const from = parent?.end ?? start;
        steps.push({
          ...hop,
          parent,
          start: from,
          end: from + details.pathLengths[row]![index]![at]!,
        });
      }
      const criticalPath: PathStep[] = [];
      const response = steps.find(
        (step) => step.kind === "message" && step.to === request.client && step.end === end,
      );
      for (let step = response; step; step = step.parent) criticalPath.unshift(step);
      return {
        id: request.id + id,
        start,
        end,
        backoff,
        result: details.texts[result]!,
        steps,
        criticalPath,
      };
    },
  );
  return { ...request, row, end, attempts };
}

/** Finds a request by the ID of any of its attempts. */
export function findRequest(data: CaseRequests, id: number | undefined) {
  const row = data.details.attempts.findIndex((attempts, at) => {
    const first = data.table.id[at] ?? readRow(data, at).id;
    return attempts.some(([offset]) => first + offset === id);
  });
  return row === -1 ? undefined : readRequest(data, row);
}

export function readMessage(
  { hops }: RequestDetails,
  [hop, end, length]: RequestDetails["messages"][number],
): PathStep {
  return { ...hops[hop]!, start: end - length, end };
}
