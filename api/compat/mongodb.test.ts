import test from "ava";
import { EffectBuffer } from "../../sim/kernel/effect-buffer.ts";
import type { Address } from "../../sim/kernel/role.ts";
import { ms } from "../../sim/kernel/time.ts";
import type { TopologyView } from "../../sim/systems/mongodb/driver/server-selection.ts";
import { replicaSet } from "../../sim/systems/mongodb/replica-set.test-helper.ts";
import { configure } from "../../sim/systems/mongodb/settings.ts";
import { dropSilentServers, recordTailerPosition, sendHellos } from "./mongodb.ts";

const [a, b] = ["a", "b"] as [Address, Address];

const listSends = (buffer: EffectBuffer) =>
  buffer
    .effects()
    .flatMap((effect) => (effect.kind === "send" ? `${effect.message.kind} ${effect.to}` : []));

test("sendHellos checks every member", (t) => {
  const buffer = new EffectBuffer();
  sendHellos([a, b], buffer);
  t.deepEqual(listSends(buffer), ["hello a", "hello b"]);
});

test("dropSilentServers drops a primary that has missed a check", (t) => {
  const server = { processId: 1, term: 1, isReadable: true, lastAt: 0 };
  const view = {
    setup: { members: ["a", "b"], config: configure({}) },
    servers: new Map([
      ["a", { ...server, isPrimary: true, receivedAt: 0 }],
      ["b", { ...server, isPrimary: false, receivedAt: ms(500) }],
    ]),
    primary: "a",
    maxTerm: 1,
    readable: ["a", "b"],
  } as unknown as TopologyView;
  dropSilentServers(view);
  t.is(view.primary, undefined);
  t.deepEqual(view.readable, [b]);
});

test("recordTailerPosition skips the entries that a tailer already has", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: {} });
  set.run(1);
  const primary = set.state("a");
  const tailer = primary.tailers.get(b)!;
  tailer.next = 1;
  const buffer = new EffectBuffer();
  recordTailerPosition(primary, b, primary.last, buffer);
  t.is(tailer.next, primary.log.last + 1);
  t.deepEqual(listSends(buffer), []);
});
