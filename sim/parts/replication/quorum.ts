/**
 * Quorum arithmetic. Two of three replicas form a write quorum (Elhemali et al., ATC '22, §6.1).
 */

/** Returns the smallest quorum size for which any two quorums of `members` overlap. */
export const majority = (members: number): number => Math.floor(members / 2) + 1;

/**
 * Returns the highest position that at least `quorum` members have reached, which is the
 * `quorum`-th largest value. `positions` has one entry per member, with 0 for no progress.
 */
export function positionReachedBy(quorum: number, positions: readonly number[]): number {
  // With three or five members, counting is cheaper than sorting and allocates nothing.
  let best = 0;
  for (const candidate of positions) {
    if (candidate <= best) continue;
    let reached = 0;
    for (const position of positions) if (position >= candidate) reached += 1;
    if (reached >= quorum) best = candidate;
  }
  return best;
}
