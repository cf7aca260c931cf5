/** The JSON Schema of the keys of `topology` that describe every network link. */

import { duration, text } from "./schema-parts.ts";

export const linkSchemas = {
  roundTripInZone: duration("The median round-trip time within a zone. Default 0.25ms."),
  p99Ratio: {
    type: "number",
    description: "The p99 of a message's delay as a multiple of its median. 1 makes it constant.",
    minimum: 1,
    maximum: 100,
  },
  bandwidth: text("The bandwidth of each link. Default 10 Gbit/s.", "100MB/s", "unlimited"),
} as const;
