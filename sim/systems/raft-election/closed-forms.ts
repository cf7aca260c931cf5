/**
 * Analytical results for Raft elections, from D. Ongaro, "Consensus: Bridging Theory and Practice",
 * Stanford 2014, chapter 9. Times are normalized so that election timeouts are uniform from 1 to 2.
 * All messages have the same one-way latency.
 */

interface ElectionModel {
  /** The number of servers in the cluster, running or not. */
  readonly members: number;
  /** The number of running servers, all of which are electable. */
  readonly running: number;
  readonly latency: number;
}

/** Returns the mean time by which the first timer exceeds the minimum timeout. */
export const computeMeanFirstTimeout = (running: number): number => 1 / (running + 1);

/**
 * Returns the probability that a term ends in a split vote. The first server to time out gets the
 * vote of every server that has not timed out when its request arrives. The vote splits if
 * `tooMany` or more servers, including the first, time out within one latency, because too few
 * voters then remain for a majority.
 */
export function computeSplitVoteProbability({ members, running, latency }: ElectionModel): number {
  const tooMany = running - Math.floor(members / 2) + 1;
  let probability = 0;
  for (let count = tooMany - 1; count <= running; count += 1) {
    probability +=
      choose(running, count) * power(latency, count) * power(1 - latency, running - count);
  }
  return probability;
}

/** Returns the mean number of terms per election, assuming that terms are independent. */
export const computeMeanTerms = (model: ElectionModel): number =>
  1 / (1 - computeSplitVoteProbability(model));

/**
 * Returns the mean time from the last heartbeat until a leader is elected. Measured from the crash,
 * it is shorter by the time between that heartbeat and the crash. `write` is the duration of a
 * durable write.
 */
export function computeMeanElectionTime(model: ElectionModel, write: number): number {
  const { running, latency } = model;
  const term = 1 + computeMeanFirstTimeout(running) + latency;
  return term * computeMeanTerms(model) + latency + write;
}

function choose(from: number, count: number): number {
  let combinations = 1;
  for (let taken = 1; taken <= count; taken += 1)
    combinations = (combinations * (from - taken + 1)) / taken;
  return combinations;
}

/** Uses repeated multiplication so that every JavaScript engine gives the same result. */
function power(base: number, exponent: number): number {
  let product = 1;
  for (let factor = 0; factor < exponent; factor += 1) product *= base;
  return product;
}
