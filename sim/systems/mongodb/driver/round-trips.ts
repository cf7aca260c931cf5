/** Measures the round-trip time to each member (driver specification, server selection). */

import type { Address } from "../../../kernel/role.ts";
import type { Duration } from "../../../kernel/time.ts";
import type { Hello, HelloReply } from "../messages.ts";
import type { Sender } from "../retries/in-flight.ts";
import { monitorInterval } from "./driver-settings.ts";
import type { TopologyView } from "./server-selection.ts";

/** A driver or router while it handles one event. */
interface PingSender extends Sender {
  readonly state: Sender["state"] & { readonly roundTrips: Map<Address, number> };
  readonly getView: (member: Address) => TopologyView;
}

/** The weight of a new sample in the average. */
const sampleWeight = 0.2;

/** Messages take no time in the instant of a warm start, so the first ping follows it. */
const pingDelay = 2 as Duration;

const readMonotonicTime = ({ effects, at }: PingSender): number => effects.monotonicTime?.() ?? at;

export const createPing = (sender: PingSender): Hello => ({
  kind: "hello",
  sentAt: readMonotonicTime(sender),
});

/** Adds the reply's sample to the average, or pings a member that has none yet. */
export function noteRoundTrip(sender: PingSender, from: Address, reply: HelloReply): void {
  const { roundTrips, setup } = sender.state;
  if (setup.config.readPreference === "primary") return;
  if (reply.sentAt !== undefined) {
    const sample = readMonotonicTime(sender) - reply.sentAt;
    const average = roundTrips.get(from) ?? sample;
    roundTrips.set(from, average + sampleWeight * (sample - average));
  } else if (!roundTrips.has(from)) sender.effects.setTimer("ping", pingDelay, pingDelay);
}

/** Pings the known members that have no round-trip time, and repeats this until none is left. */
export function sendPings(sender: PingSender): void {
  const { state, effects, getView } = sender;
  for (const member of state.connections.keys()) {
    if (state.roundTrips.has(member) || !getView(member).servers.has(member)) continue;
    effects.send(member, createPing(sender));
    effects.setTimer("ping", monitorInterval, monitorInterval);
  }
}
