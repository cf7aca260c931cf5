/** Lists the requests as their callers saw them. */

import { quantile } from "../../properties/metrics/quantile.ts";
import { listWorkloadOperations } from "../../properties/metrics/workload-operations.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { isServed as isAttemptServed, mayWrite } from "../../sim/client/request-classes.ts";
import { listSentRequests } from "../../sim/client/request-latency.ts";

/** A request is drawn as slow from this multiple of the usual latency, which jitter rarely reaches. */
const slowFactor = 3;

/** One request, including its retries. */
export interface ClientRequest {
  /** The start of the first attempt. */
  readonly invoked: number;
  /** The time until the last response, in µs. */
  readonly latency: number;
  readonly last: Operation;
  readonly isStale: boolean;
}

export function listClientRequests({
  operations,
  impact,
}: CaseRecording): readonly ClientRequest[] {
  const stale = new Set(impact?.staleReads);
  return listSentRequests(listWorkloadOperations(operations)).map(({ invoked, latency, last }) => ({
    invoked,
    latency,
    last,
    isStale: stale.has(last.request),
  }));
}

const isServed = ({ last }: ClientRequest): boolean => isAttemptServed(last);

const changesData = ({ last }: ClientRequest): boolean => mayWrite(last);

/**
 * Returns the latency in µs above which a request counts as slow. Retries can turn an outage into
 * slow requests, which would otherwise look like normal service.
 */
export function chooseSlowLatency(cases: readonly (readonly ClientRequest[])[]): number {
  const usualLatencies = cases.flatMap((requests) =>
    [true, false].map((areWrites) => {
      const served = requests.filter((each) => isServed(each) && changesData(each) === areWrites);
      // A long outage can delay most requests, so the median is not the usual latency.
      const latencies = served.map(({ latency }) => latency).sort((one, other) => one - other);
      return quantile(latencies, 0.1);
    }),
  );
  // Round the result up to 200 ms, 500 ms, 1 s, 2 s and so on.
  const min = slowFactor * Math.max(0, ...usualLatencies);
  for (let decade = 100_000; ; decade *= 10) {
    const step = [2, 5, 10].find((each) => each * decade >= min);
    if (step !== undefined) return step * decade;
  }
}
