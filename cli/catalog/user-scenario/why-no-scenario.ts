import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { oneOf } from "../../../sim/parts/nearest.ts";

/** What keeps a value of the user's from being a scenario, to go behind its file's name. */
export function whyNoScenario(
  value: Partial<Scenario>,
  { default: exported, ...named }: { readonly default?: unknown },
): string | undefined {
  if (exported === undefined) {
    const names = Object.keys(named);
    const instead = names.length === 0 ? "" : `, found ${oneOf(names)} alone`;
    return `exports nothing by default: expected \`export default scenario({ … })\`${instead}`;
  }
  if ("deploy" in value) {
    return "exports a protocol, which only `quorate fuzz` accepts alone: expected a scenario around it, as `quorate new protocol` writes";
  }
  const wrong = parts.find(([, isRight]) => !isRight(value));
  return wrong && `is no scenario: expected ${wrong[0]}`;
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
const isLength = (value: unknown): boolean => typeof value === "number" && value > 0;

const parts: readonly (readonly [string, (value: Partial<Scenario>) => boolean])[] = [
  [
    "`topology` with `zones`, `withinZone` and `acrossZones`",
    ({ topology }) =>
      isObject(topology) &&
      Array.isArray(topology.zones) &&
      topology.zones.length > 0 &&
      isObject(topology.withinZone) &&
      isObject(topology.acrossZones),
  ],
  ["`duration`, such as seconds(5)", ({ duration }) => isLength(duration)],
  ["`workload` or `tenants`", ({ workload, tenants }) => isObject(workload ?? tenants)],
  ["`faults` to be a list", ({ faults }) => Array.isArray(faults)],
  ["`cases`, at least one", ({ cases }) => Array.isArray(cases) && cases.length > 0],
  [
    "each of its `cases` to have a `system` such as dynamodb(), and a list `expect`",
    ({ cases = [] }) =>
      cases.every(
        ({ system, expect }) => typeof system?.deploy === "function" && Array.isArray(expect),
      ),
  ],
];
