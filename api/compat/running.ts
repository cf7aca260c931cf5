/** Adapters for released functions of the runner. */

import type { Window } from "../../properties/results/diagram-data.ts";
import type { PropertyResult } from "../../properties/results/run-result.ts";
import type { Assembled } from "../../scenarios/engine/runner/prepare/assemble.ts";
import {
  buildClientGroups,
  type ClientGroup,
} from "../../scenarios/engine/runner/prepare/client-placement.ts";
import { planCloseUps } from "../../scenarios/engine/runner/record/close-ups.ts";
import { rerunWithObservers } from "../../scenarios/engine/runner/record/rerun.ts";
import type { Operation } from "../../sim/client/history.ts";

/** @deprecated Use `ClientGroup`. */
export interface Party extends ClientGroup {
  readonly seats: ClientGroup["clients"];
}

/** @deprecated Use `buildClientGroups`. */
export const partiesOf = (...args: Parameters<typeof buildClientGroups>): readonly Party[] =>
  buildClientGroups(...args).map((group) => ({ ...group, seats: group.clients }));

/**
 * @deprecated Use `planCloseUps` from `scenarios/runner/windows`, which lets the same rerun record
 * other diagrams too.
 */
export function windowsOf(
  assembled: Assembled,
  seed: number,
  properties: readonly PropertyResult[],
  marks: Parameters<typeof planCloseUps>[2]["marks"],
  load: readonly Operation[],
): Window[] {
  const statuses = assembled.placements.map(({ address }) => ({ role: address }));
  const windows = planCloseUps(assembled, properties, { marks, statuses }, load);
  rerunWithObservers(assembled, seed, windows);
  return windows.map(({ recorder }) => recorder.window());
}
