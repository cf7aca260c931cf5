/** The CPU cost of requests on a storage node. */

import type { Duration } from "../../kernel/time.ts";
import { readUnits, writeUnits } from "../../parts/items/capacity-units.ts";
import type { Config } from "./config.ts";
import type { AnyRequest } from "./messages/internal-requests.ts";
import { sumActionBytes } from "./request-path/requests.ts";

export const computeServiceTime = (request: AnyRequest, config: Config): Duration =>
  (config.nodeCpuTimePerRequest + computeUnitTime(request, config)) as Duration;

/**
 * Returns a time proportional to the capacity units known before the request runs. The size of a
 * result page is not known then.
 */
function computeUnitTime(request: AnyRequest, config: Config): Duration {
  switch (request.kind) {
    case "put":
    case "update":
    case "change-document":
    case "index-write":
    case "replicate":
      return (writeUnits(0, request.bytes) * config.nodeCpuTimePerWcu) as Duration;
    case "delete":
      return config.nodeCpuTimePerWcu;
    case "prepare-part":
    case "commit-part": {
      const { action } = request.part;
      const bytes = "bytes" in action ? action.bytes : 0;
      return (writeUnits(0, bytes) * config.nodeCpuTimePerWcu) as Duration;
    }
    case "write-together":
      return (writeUnits(0, sumActionBytes(request)) * config.nodeCpuTimePerWcu) as Duration;
    case "cancel-part":
      return config.nodeCpuTimePerWcu;
    case "get":
      return Math.round(readUnits(0, request.consistency) * config.nodeCpuTimePerRcu) as Duration;
    default:
      return config.nodeCpuTimePerRcu;
  }
}
