import type { Version } from "../../../../sim/systems/dynamodb/global-tables/versions.ts";

/**
 * Whether `write` wins over `other` under last writer wins (Developer Guide, global tables).
 * Breaking a tie in favor of the Region whose name sorts later is this model's assumption.
 */
export const isLater = (write: Version, other: Version): boolean =>
  write.stamp === other.stamp ? write.region > other.region : write.stamp > other.stamp;
