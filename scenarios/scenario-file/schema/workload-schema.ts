/** The JSON Schema of `workload`, `tenants` and `phases`. */

import { workloadOptions } from "../../inputs/workload/workload-options.ts";
import { limits } from "../limits.ts";
import { toOptionSchemas } from "../options.ts";
import { duration, integer, mapping, share, text, toggle } from "./schema-parts.ts";

const options = toOptionSchemas(workloadOptions);

export const transactionsSchema = mapping("What a transaction reads and writes.", {
  items: integer("The number of items in a transaction. Default 2.", 1, 100),
  otherKeys: integer("One item has a key of the workload, and the rest one of these.", 1, 1e9),
  writes: { description: "How the items are written.", enum: ["put", "add-one", "upsert"] },
  accounts: integer("Each write transfers 1 between two of this many accounts.", 2, 10_000),
  balance: integer("The opening balance of each account. Default 100.", 1, 1e9),
  conditions: toggle("Whether a transfer's writes have conditions. Default true."),
  token: toggle("Whether retries have the same idempotency token. Default true."),
  locks: toggle("Whether reads lock their rows, as SELECT ... FOR UPDATE does."),
  thinkTime: text("The client's pause before each statement.", "5ms", "0ms..5ms"),
  ignoreErrors: {
    type: "array",
    description: "The application commits the other statements after these errors.",
    items: { enum: ["lock-timeout", "deadlock", "serialization-failure"] },
    minItems: 1,
  },
});

export const attributeSchema = {
  ...mapping("An attribute that puts write. Initial items do not have it.", {
    values: {
      type: ["string", "number"],
      description: "As for keys; integers such as 0..99; or a time to expiration such as 1s..5s.",
    },
    hotValue: text("The name of the value that a hot: distribution favors."),
    missing: share("The fraction of puts that omit the attribute."),
    constant: toggle("Whether an item keeps its value. By default, each put draws a new one."),
  }),
  required: ["values"],
};

export const readBackSchema = {
  ...mapping("Each acknowledged write is read again, from `index` or else with a get.", {
    after: duration("The time from the acknowledgment to the read."),
    remote: toggle(
      "Whether a client in another Region reads or, without Regions, in another zone.",
    ),
  }),
  required: ["after"],
};

/** The keys that have no flag. */
export const fileOnlySchemas = {
  workers: integer("Closed loop: each client has this many requests in flight.", 1, 1_000),
  thinkTime: text("A worker's pause after a response.", "5ms", "exponential:50ms"),
  retries: toggle("Whether clients retry failed requests. Default true."),
  strongReads: share("The fraction of reads that are strong. The others are eventual."),
  writeLevel: text("The consistency level of writes, unless the system has its own.", "w:1"),
  valueBytes: integer("The size of a value, without keys and attributes.", 0, 409_000),
  hotKey: text("The name of the key that a hot: distribution favors. Default hot-key."),
  newestFirst: toggle("Whether a query with a limit reads in descending order."),
  readBack: readBackSchema,
  transactions: transactionsSchema,
  isolation: text("The isolation level of interactive transactions.", "serializable"),
};

export const workloadSchema = mapping(
  "The requests. A key that has a flag takes the same values.",
  {
    ...options,
    attributes: {
      ...options.attributes,
      anyOf: [
        { type: ["string", "number"] },
        {
          type: "object",
          additionalProperties: { anyOf: [{ type: ["string", "number"] }, attributeSchema] },
          minProperties: 1,
        },
      ],
    },
    ...fileOnlySchemas,
  } as const,
);

const { length: _, ...sharedKeys } = workloadSchema.properties;
export const clientCountSchema = integer("The number of clients.", 0, limits.clients);

export const tenantSchema = mapping("Clients whose workload differs in the keys given here.", {
  from: duration("When the clients start."),
  until: duration("When the clients stop. Default: at the end of the workload."),
  ...sharedKeys,
  clients: {
    description: "The number of clients, in total or by zone. Default: as in the topology.",
    anyOf: [clientCountSchema, { type: "object", additionalProperties: clientCountSchema }],
  },
});

export const tenantNamePattern = "^[A-Za-z][A-Za-z0-9_-]{0,39}$";

export const tenantsSchema = (description: string) =>
  ({
    type: "object",
    description,
    propertyNames: { pattern: tenantNamePattern },
    additionalProperties: { $ref: "#/definitions/tenant" },
    minProperties: 1,
    maxProperties: limits.tenants,
  }) as const;
