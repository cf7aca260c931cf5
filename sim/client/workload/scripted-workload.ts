import { validateOptions } from "../../parts/settings/options.ts";
import { type ScriptedRequest, writtenLog } from "../request-log/written-log.ts";
import type { RecordedWorkload } from "./workload.ts";

/** Builds a workload from requests given in any order. */
export function scriptedWorkload(
  requests: readonly ScriptedRequest[],
  options: { readonly table?: string } = {},
): RecordedWorkload {
  validateOptions("scriptedWorkload", options, { table: true });
  const { table } = options;
  return {
    arrivals: {
      kind: "recorded",
      log: writtenLog(requests.toSorted((one, other) => one.at - other.at)),
      scale: 1,
    },
    reads: "strong",
    ...(table === undefined ? {} : { table }),
    retries: true,
  };
}
