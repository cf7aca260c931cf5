/** Chooses the requests that a report describes if it cannot describe them all. */

import type { Operation } from "../../sim/client/history.ts";
import { listLimitCauses } from "../facts/limit-causes.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { CaseRecording } from "../results/run-result.ts";

const maxWitnesses = 12;
const minSlowLatency = 200_000;

/** Returns up to `count` items, ordered so that every prefix is spread over the whole list. */
function sampleEvenly<Item>(items: readonly Item[], count: number): Item[] {
  const sample = items.slice(0, 1);
  for (let step = 0x4000_0000; step >= 1; step /= 2)
    for (let at = step; at < items.length && sample.length < count; at += 2 * step)
      sample.push(items[at]!);
  return sample;
}

/**
 * Returns the attempts of each chosen request, by priority: the examples of checks, limits and incidents,
 * which are always included, then affected requests, then the others.
 */
export function selectRequests(
  source: CaseRecording,
  maxAttempts: number,
  maxOthers = maxAttempts,
): Operation[][] {
  const { result, operations, incidentRequests = {}, relatedWrites } = source;
  const withRelated = (ids: readonly number[]) =>
    ids.flatMap((id) => [id, relatedWrites?.missed[id] ?? relatedWrites?.replacedBy[id] ?? id]);
  const examples = withRelated([
    ...result.properties.flatMap((check) => check.operations.slice(0, maxWitnesses)),
    ...listLimitCauses(source).flatMap(({ worst }) => worst?.last.request ?? []),
    ...(result.facts.incidents ?? []).flatMap((incident) => incident.examples),
  ]);
  const workload = listWorkloadOperations(operations);
  const troubled = workload.filter(
    ({ outcome, invoked, completed = invoked }) =>
      outcome !== "ok" || completed - invoked > minSlowLatency,
  );
  // The incidents take turns, so that a large one does not displace a small one.
  const affected = Object.values(incidentRequests)
    .flatMap((ids) => sampleEvenly(ids, maxAttempts).map((id, turn) => ({ id, turn })))
    .sort((one, other) => one.turn - other.turn);
  const others = [...sampleEvenly(troubled, maxAttempts), ...sampleEvenly(workload, maxOthers)];
  const ids = new Set([
    ...examples,
    ...withRelated(affected.slice(0, maxAttempts).map(({ id }) => id)),
    ...others.map(({ request }) => request),
  ]);
  const requests = new Map<number, Operation[]>();
  for (const { request, retryOf = request } of operations) {
    if (!ids.has(request)) continue;
    const attempts = requests.get(retryOf) ?? [];
    requests.set(retryOf, attempts).set(request, attempts);
  }
  for (const each of operations) requests.get(each.retryOf ?? each.request)?.push(each);
  const required = new Set(examples.map((id) => requests.get(id)));
  let count = 0;
  return [...new Set([...ids].map((id) => requests.get(id)))].filter(
    (attempts): attempts is Operation[] => {
      count += attempts?.length ?? 0;
      return attempts !== undefined && (count <= maxAttempts || required.has(attempts));
    },
  );
}
