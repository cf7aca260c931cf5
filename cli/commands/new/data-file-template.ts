/** The YAML and JSON files that `quorate new scenario` writes. */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parse } from "yaml";
import { getRelativePath } from "../../../aws/files/portable-path.ts";

const body = `# A Quorate scenario. Only \`systems\` is required. Reference: docs/scenario-files.md in the package.
question: Does my change shorten the outage when the leader crashes?

# dynamodb, dynamo, cassandra, mongodb, postgres or mysql, with an optional consistency level.
systems: [mongodb:majority]

# Each case changes some keys of this file, or its system, and gets its own answer.
cases:
  - name: today
  - name: with my change
    # Fill in your change. Settings take Quorate's names or the database's own.
    settings:
      electionTimeoutMillis: 5000

# Your DynamoDB table: the path of a template or Terraform file, or its keys.
# table: { wcu: 100, indexes: [{ name: by-state, partitionKey: state }] }

topology:
  # For several Regions or data centers, write regions instead of zones. A Region may have a
  # replicationFactor (Cassandra). A zone may have a priority or arbiter: true (MongoDB).
  zones:
    a: { nodes: 1, clients: 2 }
    b: { nodes: 1, clients: 2 }
    c: { nodes: 1, clients: 2 }
  roundTrip: 1ms

# Each key takes the same values as the flag of that name, such as --rate.
workload:
  rate: 50/s
  writes: 50%
  keys: zipf:0.99:100

duration: 45s
# The seeds that \`quorate sweep\` runs.
seeds: 1..20

# A target is a role (leader, follower, leader-zone, index-leader), a zone (a) or a machine (storage-a-1).
# Other faults:  restart: follower,  pause: leader,  outage: a,  partition: [[a], [b, c]]
faults:
  - { at: 5s, crash: leader, for: 35s }

# Each system's own guarantees are always checked. List checks that must fail under \`violated\`.
expect:
  holds: [acknowledged-writes-survive, recovers-after-healing]
  maxOutage: 30s
  metrics:
    requestsServed: { min: 50% }
`;

export const yamlTemplate = (file: string, text = body): string =>
  `# yaml-language-server: $schema=${locateSchema(dirname(file))}\n${text}`;

/** JSON has no comments, so the schema's descriptions take their place in an editor. */
export const jsonTemplate = (file: string, text = body): string =>
  `${JSON.stringify({ $schema: locateSchema(dirname(file)), ...parse(text) }, undefined, 2)}\n`;

const schemaPath = "docs/scenario.schema.json";

/**
 * Prefers a relative path into the user's node_modules, which also works in other checkouts of
 * their project. Otherwise, it returns the location of the running copy's schema.
 */
function locateSchema(folder: string): string {
  const installed = findAbove(folder, join("node_modules", "quorate", schemaPath));
  if (installed === undefined)
    return pathToFileURL(findAbove(dirname(fileURLToPath(import.meta.url)), schemaPath)!).href;
  const path = getRelativePath(folder, installed);
  return path.startsWith("..") ? path : `./${path}`;
}

function findAbove(folder: string, path: string): string | undefined {
  if (existsSync(join(folder, path))) return join(folder, path);
  return dirname(folder) === folder ? undefined : findAbove(dirname(folder), path);
}
