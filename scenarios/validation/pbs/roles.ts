/**
 * The model of Bailis et al., PVLDB 5(8), 2012, §5.1, implemented with messages. A writer sends
 * each version to all replicas and completes when W have acknowledged it. At that instant it sends
 * "answered" to a reader, which queries all replicas and uses the first R responses. The reader
 * sends "read-over" once all replicas have responded. Nothing fails, and nothing else propagates a
 * version.
 */

import type { Address, Role } from "../../../sim/kernel/role.ts";

export type PbsMessage =
  | { readonly kind: "write" | "acknowledge" | "respond"; readonly version: number }
  | { readonly kind: "answered" | "read" | "read-over" };

interface WriterSetup {
  readonly replicas: readonly Address[];
  /** Each read is made by one of these readers, chosen at random. */
  readonly readers: readonly Address[];
  /** W: the number of acknowledgments that complete a write. */
  readonly writes: number;
  /** Number of sequential writes. */
  readonly samples: number;
}

interface WriterState {
  readonly setup: WriterSetup;
  version: number;
  acknowledged: number;
  isReadOver: boolean;
}

/**
 * A write starts only when no message of the previous one is in flight, so writes never overlap.
 */
export const writer: Role<WriterState, PbsMessage, never, WriterSetup> = {
  name: "pbs-writer",
  start(_self, setup, _disk, _at, effects) {
    for (const replica of setup.replicas) effects.send(replica, { kind: "write", version: 1 });
    return { setup, version: 1, acknowledged: 0, isReadOver: false };
  },
  handle(state, event, effects) {
    if (event.kind !== "message") return;
    const { replicas, readers, writes, samples } = state.setup;
    if (event.message.kind === "read-over") state.isReadOver = true;
    else if (++state.acknowledged === writes) {
      const reader = readers.length === 1 ? 0 : effects.pick(readers.length);
      effects.send(readers[reader]!, { kind: "answered" });
    }
    if (!state.isReadOver || state.acknowledged < replicas.length) return;
    if (state.version === samples) return;
    state.version += 1;
    state.acknowledged = 0;
    state.isReadOver = false;
    const { version } = state;
    for (const replica of replicas) effects.send(replica, { kind: "write", version });
  },
};

export const replica: Role<{ version: number }, PbsMessage, never, object> = {
  name: "pbs-replica",
  start: () => ({ version: 0 }),
  handle(state, event, effects) {
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "write") {
      state.version = message.version;
      effects.send(from, { kind: "acknowledge", version: message.version });
    } else effects.send(from, { kind: "respond", version: state.version });
  },
};

interface ReaderSetup {
  readonly replicas: readonly Address[];
}

export const reader: Role<
  { readonly setup: ReaderSetup; writer: Address | undefined; responses: number },
  PbsMessage,
  never,
  ReaderSetup
> = {
  name: "pbs-reader",
  start: (_self, setup) => ({ setup, writer: undefined, responses: 0 }),
  handle(state, event, effects) {
    if (event.kind !== "message") return;
    const { replicas } = state.setup;
    if (event.message.kind === "answered") {
      state.writer = event.from;
      state.responses = 0;
      for (const each of replicas) effects.send(each, { kind: "read" });
    } else if (++state.responses === replicas.length && state.writer !== undefined) {
      effects.send(state.writer, { kind: "read-over" });
    }
  },
};
