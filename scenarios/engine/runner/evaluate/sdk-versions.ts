import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";

export function listSdkVersions(groups: readonly ClientGroup[]): Pick<CaseFacts, "sdkVersions"> {
  const active = groups.filter(({ clients }) => clients.length > 0);
  const sdkVersions = [...new Set(active.flatMap((group) => group.sdkVersions ?? []))];
  return sdkVersions.length > 0 ? { sdkVersions } : {};
}
