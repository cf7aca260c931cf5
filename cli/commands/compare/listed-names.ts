import type { CompareRequest } from "./request.ts";

/** A script finds each system under the name that it listed, whichever level its row shows. */
export const withListedNames = <Json extends { readonly systems: Record<string, unknown> }>(
  json: Json,
  { listedNames, contenders }: CompareRequest,
): Json => ({
  ...json,
  systems: Object.fromEntries(
    contenders.map(({ name }, at) => [listedNames[at], json.systems[name]]),
  ),
});
