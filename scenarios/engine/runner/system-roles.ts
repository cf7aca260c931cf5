import type { AnyRole } from "../../../sim/kernel/role.ts";
import type { Deployment } from "../../../sim/kernel/system.ts";

/** What a system plays; its clients' roles are not what a protocol has to offer. */
export const systemRoles = ({ placements, hostable = [] }: Deployment): readonly AnyRole[] => [
  ...new Set([...placements.map(({ role }) => role), ...hostable]),
];
