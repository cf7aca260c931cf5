/** Builds docs/scenario.schema.json. It loads every database, which the reader avoids. */

import { findAliasScope, listAliases } from "../../../sim/parts/settings/resolve-aliases.ts";
import { listAllSettings } from "../../engine/runner/prepare/client-settings.ts";
import { listedSystems } from "../../systems/registry/databases.ts";
import { clientPrefix, removeClientPrefix } from "../deployment/assignments.ts";
import { scenarioFileSchema, settingsSchema } from "./schema.ts";

/** Adds the names and meanings of all settings, so that they complete in an editor. */
export async function createPublishedSchema() {
  const meanings = { settings: new Map<string, string[]>(), client: new Map<string, string[]>() };
  const aliases = {
    settings: new Set<string>(),
    client: new Set(listAliases("client").map(({ old }) => old)),
  };
  for (const listed of listedSystems) {
    const system = await listed.load([]);
    for (const { old } of listAliases(findAliasScope(system.name)!)) aliases.settings.add(old);
    for (const setting of listAllSettings(system)) {
      const { name, native = [], meaning, value } = setting;
      const section = name.startsWith(clientPrefix) ? meanings.client : meanings.settings;
      for (const each of new Set([name, ...native])) {
        const key = each.startsWith(clientPrefix) ? removeClientPrefix(each) : each;
        section.set(key, [
          ...(section.get(key) ?? []),
          `${listed.name}: ${meaning} Default ${value}.`,
        ]);
      }
    }
  }
  const toSchema = (section: keyof typeof meanings) => ({
    ...settingsSchema,
    properties: Object.fromEntries(
      [...meanings[section]].map(([name, lines]) => [
        name,
        { ...settingsSchema.additionalProperties, description: lines.join("\n") },
      ]),
    ),
    // A pattern describes the old names without offering them for completion.
    patternProperties: {
      [`^(${[...aliases[section]].join("|")})$`]: {
        ...settingsSchema.additionalProperties,
        description: "A deprecated name.",
      },
    },
  });
  return {
    ...scenarioFileSchema,
    definitions: {
      ...scenarioFileSchema.definitions,
      settings: toSchema("settings"),
      client: toSchema("client"),
    },
  };
}
