/** The released tables of settings and `configure` functions, which have the old names as keys. */

import * as client from "../../sim/client/settings.ts";
import {
  type AliasScope,
  listAliases,
  resolveAliases,
  type WithAliases,
} from "../../sim/parts/settings/resolve-aliases.ts";
import * as cassandra from "../../sim/systems/cassandra/settings.ts";
import * as dns from "../../sim/systems/dns-2025/settings.ts";
import * as dynamo from "../../sim/systems/dynamo/settings.ts";
import * as dynamodb from "../../sim/systems/dynamodb/config.ts";
import * as metadata from "../../sim/systems/metadata-2015/settings.ts";
import * as mongodb from "../../sim/systems/mongodb/settings.ts";
import * as relational from "../../sim/systems/relational/settings.ts";

/** The old keys are not enumerable, so that a spread has only one name of each setting. */
function addOldKeys<Scope extends AliasScope, Table extends object>(scope: Scope, table: Table) {
  const copy = { ...table } as Record<string, unknown>;
  for (const { old, standard, values } of listAliases(scope)) {
    const value = values.find((each) => each.standard === copy[standard])?.old ?? copy[standard];
    if (standard in copy) Object.defineProperty(copy, old, { value });
  }
  return copy as WithAliases<Scope, Table>;
}

const adapt =
  <Scope extends AliasScope, Config extends object>(
    scope: Scope,
    configure: (changes?: Partial<Config>) => Config,
  ) =>
  (changes?: Partial<WithAliases<Scope, Config>>) =>
    addOldKeys(scope, configure(resolveAliases<Partial<Config>>(scope, changes)));

export const clientSettings = addOldKeys("client", client.clientSettings);
export const modeSettings = addOldKeys("client", client.modeSettings);
export const cassandraSettings = addOldKeys("cassandra", cassandra.settings);
export const configureCassandra = adapt("cassandra", cassandra.configure);
export const dnsSettings = addOldKeys("dns-2025", dns.settings);
export const configureDns = adapt("dns-2025", dns.configure);
export const dynamoSettings = addOldKeys("dynamo", dynamo.settings);
export const configureDynamo = adapt("dynamo", dynamo.configure);
export const dynamodbSettings = addOldKeys("dynamodb", dynamodb.settings);
export const configureDynamodb = adapt("dynamodb", dynamodb.configure);
export const metadataSettings = addOldKeys("metadata-2015", metadata.settings);
export const configureMetadata = adapt("metadata-2015", metadata.configure);
export const mongodbSettings = addOldKeys("mongodb", mongodb.settings);
export const configureMongodb = adapt("mongodb", mongodb.configure);
export const relationalSettings = addOldKeys("relational", relational.settings);
export const configureRelational = adapt("relational", relational.configure);
