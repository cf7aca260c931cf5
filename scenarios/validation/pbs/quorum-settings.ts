/** The quorum sizes that the PBS and Dynamo models share. */

import { count } from "../../../sim/parts/settings/setting.ts";

export function createQuorumSettings(source: string) {
  const quorum = (meaning: string) => count({ default: 1, min: 1, meaning, source });
  return {
    reads: quorum("R: the number of responses that a read waits for."),
    writes: quorum("W: the number of acknowledgments that a write waits for."),
  };
}

type Quorums = Readonly<Record<"copies" | "reads" | "writes", number>>;

export function findQuorumError({ copies, reads, writes }: Quorums): string | undefined {
  if (copies > 100) return `expected at most 100 replicas, got ${copies}`;
  if (reads <= copies && writes <= copies) return undefined;
  return `R and W cannot exceed the replica count of ${copies}, got R=${reads} and W=${writes}`;
}
