/** Adapters for released functions of the runner. */

import type { PropertyResult, Window } from "../../properties/result.ts";
import type { Assembled } from "../../scenarios/engine/runner/assemble.ts";
import { type ClientGroup, clientGroupsOf } from "../../scenarios/engine/runner/client-places.ts";
import { watchAgain } from "../../scenarios/engine/runner/watch-again.ts";
import { closeUps } from "../../scenarios/engine/runner/windows.ts";
import type { Operation } from "../../sim/client/history.ts";

/** @deprecated The name is `ClientGroup`. */
export interface Party extends ClientGroup {
  readonly seats: ClientGroup["clients"];
}

/** @deprecated The name is `clientGroupsOf`. */
export const partiesOf = (...asked: Parameters<typeof clientGroupsOf>): readonly Party[] =>
  clientGroupsOf(...asked).map((group) => ({ ...group, seats: group.clients }));

/** @deprecated Use `closeUps` of `scenarios/runner/windows`, which lets one run draw other things, too. */
export function windowsOf(
  assembled: Assembled,
  seed: number,
  properties: readonly PropertyResult[],
  marks: Parameters<typeof closeUps>[2]["marks"],
  load: readonly Operation[],
): Window[] {
  const statuses = assembled.placements.map(({ address }) => ({ role: address }));
  const windows = closeUps(assembled, properties, { marks, statuses }, load);
  watchAgain(assembled, seed, windows);
  return windows.map(({ recorder }) => recorder.window());
}
