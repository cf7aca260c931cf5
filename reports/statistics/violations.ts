import { getCheckLabel } from "../../properties/results/lead.ts";
import type { PropertyResult } from "../../properties/results/run-result.ts";

/** The first time at which a check was violated. */
export interface Violation {
  readonly at: number;
  readonly name: string;
  readonly label: string;
  readonly reason: string;
  readonly isExpected: boolean;
  /**
   * Set for an availability check that the scenario violates on purpose, to show that it can fail.
   */
  readonly isOutageControl?: true;
}

export function listViolations(properties: readonly PropertyResult[]): readonly Violation[] {
  return properties
    .flatMap((check): Violation[] => {
      const { verdict, at, name, reason, expected } = check;
      if (verdict !== "broken" || at === undefined) return [];
      const isExpected = expected === "broken";
      const isOutageControl = isExpected && check.aspect === "availability";
      const label = getCheckLabel(check);
      return [{ at, name, label, reason, isExpected, ...(isOutageControl && { isOutageControl }) }];
    })
    .sort((one, other) => one.at - other.at || (one.name < other.name ? -1 : 1));
}
