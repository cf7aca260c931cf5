/** The JSON Schema of `topology`. */

import { placementModes, transports } from "../../engine/topology.ts";
import { limits } from "../limits.ts";
import { duration, integer, mapping, reference, text, toggle } from "./schema-parts.ts";

export const memberSchema = mapping("A database node.", {
  priority: {
    type: "number",
    description: "MongoDB: the election priority. 0 means never primary. Default 1.",
    minimum: 0,
    maximum: 1_000,
  },
  arbiter: { type: "boolean", description: "MongoDB: votes, but has no data." },
  nofailover: {
    type: "boolean",
    description: "PostgreSQL, MySQL and MongoDB: never becomes the primary, like priority 0.",
  },
});

export const nodeCountSchema = integer("The number of database nodes. Default 1.", 0, limits.nodes);

export const zoneSchema = mapping("A zone or data center.", {
  nodes: {
    description: "The number of database nodes, or a list with one entry for each node.",
    anyOf: [nodeCountSchema, { type: "array", items: memberSchema, maxItems: limits.nodes }],
  },
  clients: integer("The number of clients. Default 2.", 0, limits.clients),
  replicationFactor: integer(
    "Cassandra: replicas in this data center. Default 3, or the number of nodes if that is less. 0 only without nodes.",
    0,
    99,
  ),
  voter: {
    type: "boolean",
    description:
      "With nodes: 0, the site has a member of the lock service, or a MongoDB arbiter. A site without nodes or clients has the former by default.",
  },
  ...memberSchema.properties,
});

export const zoneNamePattern = "^[A-Za-z][A-Za-z0-9_-]{0,39}$";
const zoneName = { type: "string", pattern: zoneNamePattern } as const;

const zones = (description: string) =>
  ({
    description,
    anyOf: [
      { type: "array", items: zoneName, minItems: 1, maxItems: limits.zones, uniqueItems: true },
      {
        type: "object",
        propertyNames: zoneName,
        additionalProperties: { anyOf: [...zoneSchema.properties.nodes.anyOf, reference("zone")] },
        minProperties: 1,
        maxProperties: limits.zones,
      },
    ],
  }) as const;

const roundTrip = duration("A median round-trip time.");

export const clientFailoverSchema = {
  ...mapping("Global tables: when a client switches to the next Region by itself.", {
    afterFailures: integer("The number of consecutive attempts that fail or time out.", 1, 1_000),
    failBackAfter: duration("When the client then tries its usual Region again. Default: never."),
  }),
  required: ["afterFailures"],
};

export const topologySchema = {
  ...mapping("Where nodes and clients are. Default: zones a, b and c with one node each.", {
    zones: zones("Availability zones of one region. Cassandra treats them as racks."),
    regions: zones("Regions. DynamoDB has a global table, and Cassandra a data center in each."),
    dataCenters: zones("The same as regions, but without a default round-trip time."),
    roundTrip: {
      description:
        "Round-trip time between any two zones, or by pair, as in {east/west: 60ms, default: 20ms}. Default 0.8ms for zones and 75ms for Regions. Required for data centers.",
      anyOf: [roundTrip, { type: "object", additionalProperties: roundTrip }],
    },
    roundTripInZone: duration("The median round-trip time within a zone. Default 0.25ms."),
    p99Ratio: {
      type: "number",
      description: "The p99 of a message's delay as a multiple of its median. 1 makes it constant.",
      minimum: 1,
      maximum: 100,
    },
    bandwidth: text("The bandwidth of each link. Default 10 Gbit/s.", "100MB/s", "unlimited"),
    replicationFactor: integer(
      "Cassandra and Dynamo: replicas of each key. For Cassandra, in each data center.",
      1,
      limits.nodes,
    ),
    leader: text("The zone of the first leader or primary."),
    clientFailover: clientFailoverSchema,
    warmStart: {
      type: "boolean",
      description: "Whether the cluster is already serving at time 0 (the default), or boots then.",
    },
    timerPhases: {
      description: "Whether the seed sets the phase of periodic timers (random, the default).",
      enum: ["random", "fixed"],
    },
    placement: {
      description:
        "What the seed places: keys and initial leaders (random), only keys, or nothing.",
      enum: placementModes,
    },
    routers: integer("DynamoDB: the request routers in each zone. Default 1.", 1, limits.nodes),
    coldRouters: toggle("DynamoDB: whether the routers start with empty route caches."),
    transport: {
      description:
        "TCP connections (the default), or datagrams, which faults lose, duplicate and reorder.",
      enum: transports,
    },
  }),
  not: {
    anyOf: [
      { required: ["zones", "dataCenters"] },
      { required: ["zones", "regions"] },
      { required: ["regions", "dataCenters"] },
    ],
  },
};
