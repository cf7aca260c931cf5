/**
 * A primary-backup store that loses acknowledged writes, unless you pass `--set waits=on`.
 *
 * The primary keeps a log of requests and sends new entries to the backup every 10 ms. The backup
 * takes over after 300 ms without a message. Clients always connect to the backup, which forwards
 * requests until then.
 *
 *   npx quorate sweep ./primary-backup.ts --seeds 1..20
 *   npx quorate trace ./primary-backup.ts --seed 14 --role primary
 *   npx quorate explore ./primary-backup.ts
 *
 * `explore` loses a write even without a crash: the backup's timer fires before the log arrives.
 */

import type { Address, Effects, ItemStore, Request, Response, Role } from "quorate";
import {
  acknowledgedWritesSurvive,
  crash,
  emptyStore,
  executeMeteredRequest,
  holds,
  linearizable,
  ms,
  onOff,
  openLoop,
  place,
  poisson,
  protocol,
  region,
  scenario,
  seconds,
  statusOf,
  toAddress,
  uniformKeys,
} from "quorate";

type Entry = { client: Address; request: Request };
type DiskRecord = Entry | "alone";
type Message =
  | Request
  | Response
  | { kind: "pass"; entry: Entry }
  | { kind: "log"; after: number; entries: Entry[] }
  | { kind: "have"; count: number };
type Setup = { isPrimary: boolean; other: Address; waits: boolean };
type Counts = { saved: number; applied: number; backupHas: number };
type State = Setup & Counts & { isAlone: boolean; log: Entry[]; store: ItemStore };
type CopyEffects = Effects<Message, DiskRecord>;

const copy: Role<State, Message, DiskRecord, Setup> = {
  name: "copy",
  start(_self, { isPrimary, other, waits }, disk, _at, effects) {
    const log = disk.records.filter((record) => record !== "alone");
    const isAlone = disk.records.includes("alone");
    if (isPrimary) effects.setTimer("send", ms(10), ms(10));
    else effects.setTimer("silence", ms(300), ms(300));
    const counts = { saved: log.length, applied: 0, backupHas: 0 };
    return { isPrimary, isAlone, other, waits, log, ...counts, store: emptyStore() };
  },
  handle(state, event, effects) {
    if (event.kind === "timer") onTimer(state, event.timer, effects);
    if (event.kind === "message") onMessage(state, event.from, event.message, effects);
    if (event.kind === "persisted") onPersisted(state, event.record, effects);
    applyCommitted(state, effects);
  },
};

function onTimer(state: State, timer: string, effects: CopyEffects) {
  if (timer === "silence") return effects.persist("alone");
  const entries = state.log.slice(state.backupHas, state.saved);
  effects.send(state.other, { kind: "log", after: state.backupHas, entries });
  effects.setTimer("send", ms(10), ms(10));
}

function onMessage(state: State, from: Address, message: Message, effects: CopyEffects) {
  const { isPrimary, isAlone, log, other } = state;
  if (message.kind === "have") {
    state.backupHas = Math.max(state.backupHas, message.count);
  } else if (message.kind === "log") {
    if (isAlone) return; // After a takeover, ignore the old primary.
    effects.setTimer("silence", ms(300), ms(300));
    for (const entry of message.entries.slice(log.length - message.after))
      add(state, entry, effects);
  } else if (message.kind === "pass") {
    add(state, message.entry, effects);
  } else if ("key" in message) {
    // Every client request has a key.
    const entry = { client: from, request: message };
    if (isPrimary || isAlone) add(state, entry, effects);
    else effects.send(other, { kind: "pass", entry });
  }
}

function add(state: State, entry: Entry, effects: CopyEffects) {
  // The network may deliver a request twice.
  if (state.log.some(({ request }) => request.request === entry.request.request)) return;
  state.log.push(entry);
  effects.persist(entry, "bytes" in entry.request ? entry.request.bytes : 0);
}

function onPersisted(state: State, record: DiskRecord, effects: CopyEffects) {
  if (record === "alone") state.isAlone = true;
  else state.saved += 1;
  if (state.isPrimary || state.isAlone) return;
  effects.send(state.other, { kind: "have", count: state.saved });
}

/** Without `waits`, the primary commits an entry as soon as it is on its own disk. */
function applyCommitted(state: State, effects: CopyEffects) {
  const { isPrimary, isAlone, waits, log, saved, backupHas, store } = state;
  const committed = isPrimary && waits ? Math.min(saved, backupHas) : saved;
  for (const { client, request } of log.slice(state.applied, committed)) {
    state.applied += 1;
    const response = executeMeteredRequest(store, request);
    if (isPrimary || isAlone) effects.send(client, response);
  }
}

export const primaryBackup = protocol({
  name: "primary-backup",
  settings: {
    waits: onOff({
      default: false,
      meaning: "The primary responds only after the backup has the request.",
      source: "our own",
    }),
  },
  deploy({ zones }, { waits }) {
    const [first, second] = zones;
    if (!first || !second) throw new RangeError("primary-backup needs two zones");
    const [primary, backup] = [toAddress("primary"), toAddress("backup")];
    const placeCopy = (address: Address, setup: Setup) =>
      place({ address, machine: address, role: copy, setup });
    return {
      machines: [
        { name: primary, zone: first.name },
        { name: backup, zone: second.name },
      ],
      placements: [
        placeCopy(primary, { isPrimary: true, other: backup, waits }),
        placeCopy(backup, { isPrimary: false, other: primary, waits }),
      ],
      entry: Object.fromEntries(zones.map(({ name }) => [name, backup])),
    };
  },
  status: statusOf(copy, ({ isPrimary, isAlone }) =>
    isPrimary || isAlone
      ? { text: isAlone ? "alone" : "primary", state: "serving" }
      : { text: "backup", state: "standby" },
  ),
});

export default scenario({
  name: "primary-backup",
  question: "Does a write survive a crash of the primary?",
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.5,
    keys: uniformKeys({ keys: 5 }),
  }),
  faults: [crash({ machine: "primary", from: seconds(1), until: seconds(2) })],
  duration: seconds(3),
  cases: [
    { system: primaryBackup, expect: [holds(linearizable), holds(acknowledgedWritesSurvive)] },
  ],
});
