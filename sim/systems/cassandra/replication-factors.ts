/** The replication factor of each data center, as in `NetworkTopologyStrategy`. */

import { didYouMean } from "../../parts/text/nearest.ts";
import type { Config } from "./settings.ts";
import type { NodeSetup } from "./state.ts";

/**
 * Parses the `dataCenterReplication` setting. Returns undefined if it has its default value.
 *
 * @throws RangeError unless it names every data center exactly once
 */
export function parseReplication(
  { dataCenterReplication, zoneMapping }: Config,
  dataCenters: readonly string[],
): Readonly<Record<string, number>> | undefined {
  if (dataCenterReplication === "uniform") return undefined;
  const invalid = (cause: string) =>
    new RangeError(
      `invalid value "${dataCenterReplication}" for setting dataCenterReplication: ${cause}`,
    );
  if (zoneMapping !== "data-centers")
    throw invalid(`zoneMapping must be data-centers, not ${zoneMapping}`);
  const factors = new Map<string, number>();
  for (const [name = "", factor] of dataCenterReplication
    .split(",")
    .map((each) => each.split(":"))) {
    if (!dataCenters.includes(name))
      throw invalid(`unknown data center "${name}"${didYouMean(name, dataCenters)}`);
    if (factors.has(name)) throw invalid(`data center ${name} is listed twice`);
    factors.set(name, Number(factor));
  }
  const missing = dataCenters.find((name) => !factors.has(name));
  if (missing !== undefined) throw invalid(`data center ${missing} has no replication factor`);
  return Object.fromEntries(factors);
}

/** A factor may exceed the data center's nodes. Consistency levels still count the full factor. */
export const getReplicationFactor = ({ cluster, config }: NodeSetup, dataCenter: string): number =>
  cluster.factors?.[dataCenter] ?? config.replicationFactor;

/** Returns the factors in the order of `cluster.dataCentres`. */
export const listReplicationFactors = (setup: NodeSetup): readonly number[] =>
  setup.cluster.dataCentres.map((name) => getReplicationFactor(setup, name));
