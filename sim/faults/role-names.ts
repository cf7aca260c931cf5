/** The names that a fault can use for a machine or zone that is known only when the fault starts. */

export type RoleName =
  /** `key` is a partition key. */
  | { readonly kind: "leader"; readonly key?: string }
  | { readonly kind: "follower"; readonly number: number; readonly isNumbered: boolean }
  | { readonly kind: "followers" | "leader-zone" | "leader-region" }
  | { readonly kind: "index-leader" | "index-leaders"; readonly index?: string };

/** Roles that stand for machines, as suggestions for a misspelled name. */
export const machineRoleNames = [
  ...["leader", "primary", "follower", "secondary", "standby"],
  ...["followers", "secondaries", "standbys", "index-leader", "index-leaders"],
];

/** Lists the followers with the numbers that these names end in, such as "follower-2". */
export const listNumberedFollowers = (names: readonly string[]): readonly string[] =>
  names.flatMap((name) => {
    const [number] = /-[1-9]\d*$/.exec(name) ?? [];
    return number ? ["follower", "secondary", "standby"].map((role) => role + number) : [];
  });

export const zoneRoleNames = ["leader-zone", "leader-region"];

/** Every zone that the fault does not name elsewhere. */
export const otherZonesNames = ["other-zones", "others", "other-regions"];

export function parseRoleName(name: string): RoleName | undefined {
  const [, role = "", argument] = /^([^:]+)(?::(.+))?$/s.exec(name) ?? [];
  if (role === "leader" || role === "primary")
    return { kind: "leader", ...(argument !== undefined && { key: argument }) };
  if (role === "index-leader" || role === "index-leaders")
    return { kind: role, ...(argument !== undefined && { index: argument }) };
  if (name === "leader-zone" || name === "leader-region") return { kind: name };
  if (/^(followers|secondaries|standbys)$/.test(name)) return { kind: "followers" };
  const follower = /^(?:follower|secondary|standby)(?:-([1-9]\d*))?$/.exec(name);
  if (follower === null) return undefined;
  return { kind: "follower", number: Number(follower[1] ?? 1), isNumbered: Boolean(follower[1]) };
}
