/** A node's side of its connections to drivers. */

import type { Address, Disconnect } from "../../../kernel/role.ts";
import type { CassandraEffects } from "../messages.ts";
import type { NodeState } from "../state.ts";
import type { DriverMessage } from "./driver-messages.ts";

export function notifyDrivers(
  { drivers }: NodeState,
  message: DriverMessage,
  effects: CassandraEffects,
): void {
  for (const driver of drivers) effects.send(driver, message);
}

export function onPing(
  state: NodeState,
  from: Address,
  _message: unknown,
  _at: unknown,
  effects: CassandraEffects,
): void {
  const isServing = state.phase === "serving";
  if (from in state.setup.cluster.places) {
    if (isServing || state.phase === "starting") effects.send(from, { kind: "pong" });
    return;
  }
  if (state.phase !== "starting") state.drivers.add(from);
  effects.send(from, isServing ? { kind: "ring", ring: state.ring } : { kind: "closing" });
}

/**
 * A broken connection to another node needs no action: its requests time out, and only the failure
 * detector marks a node down.
 */
export function onNodeDisconnect(
  state: NodeState,
  { peer }: Disconnect,
  effects: CassandraEffects,
): void {
  if (peer in state.setup.cluster.places || state.drivers.delete(peer)) return;
  notifyDrivers(state, { kind: "responses-lost", client: peer }, effects);
}
