/**
 * Whether `count` is more than half of the group, so that any two such sets share a member (Gifford
 * 1979; ATC '22, §6.1, where two of three replicas form a write quorum). It is independent of the
 * protocols' own quorum code.
 */
export const isMajority = (count: number, members: number): boolean => 2 * count > members;
