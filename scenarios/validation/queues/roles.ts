/**
 * A queueing system of the textbooks: jobs come at random and go to servers, which work on them in turn. A
 * token that goes round between two roles, over a link with an exponential delay, makes the arrivals.
 */

import { type Distribution, sampler } from "../../../sim/kernel/random/distribution.ts";
import type { Address, Effects, Role } from "../../../sim/kernel/role.ts";
import type { Duration } from "../../../sim/kernel/time.ts";

export type QueueMessage =
  | { readonly kind: "token" }
  | { readonly kind: "done"; readonly server: number }
  | { readonly kind: "job"; readonly work: Duration };

interface SourceSetup {
  readonly pacer: Address;
  readonly servers: readonly Address[];
  /** How long jobs take. */
  readonly service: Distribution;
  /** How many jobs come. */
  readonly jobs: number;
  /** Of so many servers, drawn at random, each job goes to the one with the fewest. */
  readonly choices: number;
  /** Jobs that a server has room for, the one at work among them; 0: for all. */
  readonly room: number;
}

interface SourceState {
  readonly setup: SourceSetup;
  came: number;
  /** By server: jobs that it has. */
  readonly having: number[];
}

type QueueEffects = Effects<QueueMessage, never>;

export const source: Role<SourceState, QueueMessage, never, SourceSetup> = {
  name: "queue-source",
  start: (_self, setup) => ({ setup, came: 0, having: setup.servers.map(() => 0) }),
  handle(state, event, effects) {
    if (event.kind !== "message") return;
    const { having, setup } = state;
    if (event.message.kind === "done") having[event.message.server]! -= 1;
    else if (state.came < setup.jobs) {
      state.came += 1;
      effects.send(setup.pacer, { kind: "token" });
      const server = chosen(state, effects);
      if (setup.room > 0 && having[server]! >= setup.room) return effects.mark("turned-away");
      having[server]! += 1;
      const work = sampler(setup.service)({ u32: () => effects.pick(0x1_0000_0000) });
      effects.send(setup.servers[server]!, { kind: "job", work });
    }
  },
};

function chosen({ having, setup }: SourceState, effects: QueueEffects): number {
  if (having.length === 1) return 0;
  let best = effects.pick(having.length);
  for (let drawn = 1; drawn < setup.choices; drawn += 1) {
    const other = effects.pick(having.length);
    if (having[other]! < having[best]!) best = other;
  }
  return best;
}

export const pacer: Role<object, QueueMessage, never, { readonly source: Address }> = {
  name: "queue-pacer",
  start(_self, setup, _disk, _at, effects) {
    effects.send(setup.source, { kind: "token" });
    return {};
  },
  handle(_state, event, effects) {
    if (event.kind === "message") effects.send(event.from, { kind: "token" });
  },
};

/** `server`: its place in the source's list. */
export const server: Role<
  { readonly server: number },
  QueueMessage,
  never,
  { readonly server: number }
> = {
  name: "queue-server",
  start: (_self, setup) => setup,
  serviceTime: (message) => (message.kind === "job" ? message.work : (0 as Duration)),
  handle({ server }, event, effects) {
    if (event.kind === "message") effects.send(event.from, { kind: "done", server });
  },
};
