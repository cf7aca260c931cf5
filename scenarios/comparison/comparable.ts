/** Whether a scenario's requests and faults mean something to several databases. */

import type { Case, Scenario, Tenant } from "../engine/scenario.ts";
import { listedSystems } from "../systems/databases.ts";

/**
 * Why this scenario speaks of one database alone, as the end of a sentence that begins with its name; undefined:
 * it can be compared. One that has cases of several databases, or says what to compare, always can.
 */
export function whyNotCompared(scenario: Scenario): string | undefined {
  const { cases, workload, tenants, topic, compared } = scenario;
  if (compared !== undefined) return undefined;
  const names = [...new Set(cases.map(({ system }) => system.name))];
  const isListed = names.filter((name) => listedSystems.some((listed) => listed.name === name));
  if (isListed.length > 1) return undefined;
  // Whoever writes a scenario of their own may compare their own system.
  if (isListed.length === 0 && topic === undefined) return undefined;
  if (isListed.length === 0) return `is about ${names.join(" and ")}, which is no database`;
  const [first] = cases;
  const asksTables = [first?.workload ?? workload, ...tenantsOf(first, tenants)].some(
    (load) => load?.table !== undefined,
  );
  return asksTables
    ? `is about tables of ${names[0]} alone: their capacity, indexes, streams or transactions`
    : undefined;
}

const tenantsOf = (chosen: Case | undefined, tenants: readonly Tenant[] = []) =>
  (chosen?.tenants ?? tenants).map(({ workload }) => workload);
