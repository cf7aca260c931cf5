/** Decides which simulations a site needs. */

import { frontPageComparison, frontPageScenario } from "../../../reports/site/site-model.ts";
import { tourStops } from "../../../reports/site/tour-stops.ts";
import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { UsageError } from "../../process/usage-error.ts";

/** One simulation, and the page that it produces. */
export interface PlannedPage {
  readonly scenario: string;
  /** The page is written once for each name by which the scenario was requested. */
  readonly names: readonly string[];
  readonly isComparison: boolean;
  /** True if the front page or the tour shows the page's picture or scorecard. */
  readonly isEmbedded: boolean;
}

/**
 * @param requested scenario names or aliases, or none for the whole site
 * @throws UsageError if a scenario is unknown
 */
export function planPages(
  all: readonly ListedScenario[],
  requested: readonly string[],
  comparesAll: boolean,
): readonly PlannedPage[] {
  const isWholeSite = requested.length === 0;
  const names = isWholeSite ? all.map(({ name }) => name) : [...new Set(requested)];
  const chosen = [...new Set(names.map(resolveScenarioAlias))].map((name) => findListed(all, name));
  const compared = chosen.filter(
    ({ name, comparable }) =>
      comparable && (comparesAll || (isWholeSite && name === frontPageComparison)),
  );
  const plan = (scenarios: readonly ListedScenario[], isComparison: boolean, featured: string) => {
    const front = scenarios.find(({ name }) => name === featured) ?? scenarios[0];
    return scenarios.map(({ name }) => ({
      scenario: name,
      names: names.filter((each) => resolveScenarioAlias(each) === name),
      isComparison,
      isEmbedded:
        name === front?.name ||
        (!isComparison && tourStops.some(({ scenario }) => scenario === name)),
    }));
  };
  // Comparisons take longest, so starting them first keeps all threads busy until the end.
  return [...plan(compared, true, frontPageComparison), ...plan(chosen, false, frontPageScenario)];
}

function findListed(all: readonly ListedScenario[], name: string): ListedScenario {
  const found = all.find((each) => each.name === name);
  if (found !== undefined) return found;
  const names = all.map((each) => each.name);
  throw new UsageError(`unknown scenario "${name}"${didYouMean(name, names)}`);
}
