/** A scenario that runs on another database is named `SCENARIO@SYSTEM[:LEVEL]`. */

import { systemNames } from "../../scenarios/systems/registry/databases.ts";
import { UsageError } from "../process/usage-error.ts";

export interface SystemFlag {
  readonly system?: string;
}

/** Splits a scenario's name into the base name and the system, if it has one. */
export function splitSystemSuffix(name: string): { base: string; system: string | undefined } {
  const [, base = name, system] = /^(.+)@([^@/\\.]+)$/s.exec(name) ?? [];
  return { base, system };
}

/** @throws UsageError if the flag does not name exactly one system */
export function withSystemSuffix(name: string, { system }: SystemFlag): string {
  if (system === undefined) return name;
  if (system.includes(",")) {
    throw new UsageError(
      `--system takes one database: use \`quorate compare --systems ${system}\` for several`,
    );
  }
  const combined = `${name}@${system}`;
  if (splitSystemSuffix(combined).system === system) return combined;
  throw new UsageError(`invalid --system "${system}": expected one of ${systemNames.join(", ")}`);
}
