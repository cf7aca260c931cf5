/** Consistency levels: how many replicas, in which data centers, must respond to a request. */

import { majority } from "../../parts/replication/quorum.ts";

export const readLevels = [
  "ONE",
  "TWO",
  "THREE",
  "QUORUM",
  "ALL",
  "LOCAL_ONE",
  "LOCAL_QUORUM",
  "EACH_QUORUM",
] as const;

/** A hint is enough to satisfy ANY. */
export const writeLevels = ["ANY", ...readLevels] as const;

/**
 * The levels for lightweight transactions. The quorum is taken from all data centers (SERIAL) or
 * the coordinator's (LOCAL_SERIAL).
 */
export const serialLevels = ["SERIAL", "LOCAL_SERIAL"] as const;

export type SerialLevel = (typeof serialLevels)[number];
export type ReadLevel = (typeof readLevels)[number];
export type WriteLevel = (typeof writeLevels)[number];

export interface RequiredResponses {
  /** Undefined means any data center. */
  readonly dataCentre: string | undefined;
  count: number;
}

/**
 * The replication layout: `copies` replicas in each data center. `local` is the coordinator's data
 * center.
 */
export interface Replication {
  readonly copies: number;
  /** Replaces `copies` with a factor for each data center. */
  readonly factors?: Readonly<Record<string, number>> | undefined;
  readonly dataCentres: readonly string[];
  readonly local: string;
}

export function computeRequiredResponses(
  level: WriteLevel,
  { copies, factors, dataCentres, local }: Replication,
): RequiredResponses[] {
  let totalReplicas = 0;
  for (const name of dataCentres) totalReplicas += factors?.[name] ?? copies;
  switch (level) {
    case "ANY":
    case "ONE":
      return [{ dataCentre: undefined, count: 1 }];
    case "TWO":
      return [{ dataCentre: undefined, count: 2 }];
    case "THREE":
      return [{ dataCentre: undefined, count: 3 }];
    case "QUORUM":
      return [{ dataCentre: undefined, count: majority(totalReplicas) }];
    case "ALL":
      return [{ dataCentre: undefined, count: totalReplicas }];
    case "LOCAL_ONE":
      return [{ dataCentre: local, count: 1 }];
    case "LOCAL_QUORUM":
      return [{ dataCentre: local, count: majority(factors?.[local] ?? copies) }];
    case "EACH_QUORUM":
      return dataCentres.map((dataCentre) => ({
        dataCentre,
        count: majority(factors?.[dataCentre] ?? copies),
      }));
  }
}

export function countResponse(requirements: readonly RequiredResponses[], from: string): void {
  const requirement = requirements.find(
    ({ dataCentre, count }) => count > 0 && (dataCentre ?? from) === from,
  );
  if (requirement !== undefined) requirement.count -= 1;
}

/** Requires one more response, for a pending replica that is about to replace another. */
export function requireExtraResponse(
  requirements: readonly RequiredResponses[],
  from: string,
): void {
  const requirement = requirements.find(({ dataCentre }) => (dataCentre ?? from) === from);
  if (requirement !== undefined) requirement.count += 1;
}

export const hasAllResponses = (requirements: readonly RequiredResponses[]): boolean =>
  requirements.every(({ count }) => count === 0);
