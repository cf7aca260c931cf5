import { messagesConserved } from "../../../properties/invariants/messages-conserved.ts";
import type { Invariant } from "../../../properties/property.ts";
import { checksOf } from "../../../properties/system-checks.ts";
import type { Expectation } from "../scenario.ts";
import type { Assembled } from "./assemble.ts";

/** The invariants of the system, of the simulator and of the case that have a role to watch in this deployment. */
export function invariantsFor(
  { system, placements }: Pick<Assembled, "system" | "placements">,
  expect: readonly Expectation[] = [],
): readonly Invariant[] {
  const standard = [...checksOf(system).invariants, messagesConserved];
  const extra = expect
    .flatMap(({ property }) => (property.kind === "invariant" ? [property] : []))
    .filter(({ name }) => !standard.some((each) => each.name === name));
  return [...standard, ...extra].filter(
    ({ watches }) => watches === undefined || placements.some(({ role }) => watches.includes(role)),
  );
}
