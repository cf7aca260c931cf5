import test from "ava";
import { crash } from "../../faults/crash.ts";
import { networkPartition } from "../../faults/cut.ts";
import { createFault, type FaultSpec } from "../../faults/schedule.ts";
import { constant } from "../../kernel/random/distribution.ts";
import type { Address, Role } from "../../kernel/role.ts";
import { createSimulation } from "../../kernel/simulation.ts";
import { at, ms, seconds } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import { recordsBetween } from "../replication/replicated-log.ts";
import { type RegisterMessage, registerMember, registerSettings } from "./register.test-helper.ts";
import type { ConsensusBug } from "./settings.ts";

const zones = ["a", "b", "c"];
const members = zones.map((zone) => `member-${zone}` as Address);
const newcomer = "member-d" as Address;
const everybody = [...members, newcomer];

interface Client {
  readonly group: readonly Address[];
  /** The index of the member that the client sends requests to. */
  asks: number;
  last: "write" | "read";
  written: number;
  /** The value of each read, with the last write that was acknowledged before it. */
  reads: { readonly written: number; readonly read: number }[];
}

/**
 * Writes 1, 2, 3 and so on, and reads after each write. It switches to another member on a timeout.
 */
const client: Role<Client, RegisterMessage, never, Pick<Client, "group">> = {
  name: "client",
  start(_self, { group }, _disk, _at, effects) {
    effects.setTimer("next", ms(10), ms(10));
    return { group, asks: 0, last: "read", written: 0, reads: [] };
  },
  handle(state, event, effects) {
    if (event.kind === "message" && event.message.kind === "done") {
      const { value } = event.message;
      if (state.last === "write") state.written = value;
      else state.reads.push({ written: state.written, read: value });
      state.last = state.last === "write" ? "read" : "write";
    } else if (event.kind === "timer") state.asks += 1;
    else return;
    const ask =
      state.last === "write" ? { kind: "write", value: state.written + 1 } : { kind: "read" };
    effects.send(state.group[state.asks % state.group.length]!, ask as RegisterMessage);
    effects.setTimer("next", ms(100), ms(100));
  },
};

/** Adds a fourth member after 1 s and removes the second member after 2 s. */
const operator: Role<object, RegisterMessage, never, object> = {
  name: "operator",
  start(_self, _setup, _disk, _at, effects) {
    effects.setTimer("add", seconds(1), seconds(1));
    effects.setTimer("remove", seconds(2), seconds(2));
    return {};
  },
  handle(_state, event, effects) {
    if (event.kind !== "timer") return;
    const next = event.timer === "add" ? everybody : everybody.filter((one) => one !== members[1]);
    effects.send(members[0]!, { kind: "change-members", members: next });
  },
};

function run(seed: number, schedule: readonly FaultSpec[], bugs: readonly ConsensusBug[] = []) {
  const config = { ...registerSettings, bugs };
  const isChanged = schedule.some(
    (fault) => fault.kind === "crash" && fault.machine === "machine-b",
  );
  const group = isChanged ? everybody : members;
  const simulation = createSimulation({
    seed,
    mode: "fast",
    machines: [
      ...zones.map((zone) => ({ name: `machine-${zone}`, zone })),
      { name: "machine-d", zone: "b" },
      { name: "client", zone: "a" },
    ],
    network: { withinZone: constant(ms(1)), acrossZones: constant(ms(1)) },
    placements: [
      ...members.map((address, index) =>
        place({
          address,
          machine: `machine-${zones[index]}`,
          role: registerMember,
          setup: { members, config },
        }),
      ),
      ...(isChanged
        ? [
            place({
              address: newcomer,
              machine: "machine-d",
              role: registerMember,
              setup: { members, config },
            }),
            place({ address: "operator" as Address, machine: "client", role: operator, setup: {} }),
          ]
        : []),
      place({ address: "client" as Address, machine: "client", role: client, setup: { group } }),
    ],
    faults: schedule.map(createFault),
  });
  simulation.runUntil(at(seconds(8)));
  const { state } = simulation.world.instancesOf(client)[0]!;
  return { simulation, state, members: simulation.world.instancesOf(registerMember) };
}

const crashOfTheLeader = crash({ machine: "machine-a", from: seconds(2), until: seconds(5) });

test("a replicated register accepts writes, and every member converges on the last one", (t) => {
  const { state, members: all } = run(1, []);
  t.true(state.written > 500);
  t.true(state.reads.every(({ written, read }) => read === written));
  for (const member of all) t.true(state.written - member.state.value <= 1);
});

test("after a failover, no acknowledged write is lost and no read is stale", (t) => {
  for (const seed of [1, 2, 3]) {
    const { simulation, state, members: all } = run(seed, [crashOfTheLeader]);
    t.is(simulation.marks.get("leader-serves"), 2);
    t.true(state.written > 500);
    t.true(state.reads.every(({ written, read }) => read === written));
    const [one, ...others] = all.map(({ state: { log, committed } }) => ({ log, committed }));
    for (const other of others) {
      const both = Math.min(one!.committed, other.committed);
      t.deepEqual(recordsBetween(one!.log, 1, both), recordsBetween(other.log, 1, both));
    }
  }
});

test("a partitioned leader acknowledges no write that is later lost, unless the write quorum is 1", (t) => {
  const alone = networkPartition({
    groups: [["a"], ["b", "c"]],
    from: seconds(2),
    until: seconds(6),
  });
  const { reads } = run(1, [alone]).state;
  t.true(reads.length > 500);
  t.true(reads.every(({ written, read }) => read === written));
  t.throws(() => run(1, [alone], ["ack-before-quorum"]), {
    message: /beyond the end of the leader's log/,
  });
});

test("a newly added member keeps the group available after others leave", (t) => {
  const gone = crash({ machine: "machine-b", from: ms(1_500), until: seconds(20) });
  const leader = crash({ machine: "machine-a", from: seconds(3), until: seconds(20) });
  const { state, members: all, simulation } = run(1, [gone, leader]);
  t.is(simulation.marks.get("leader-serves"), 2);
  t.true(state.reads.every(({ written, read }) => read === written));
  t.deepEqual(
    all.map(({ address }) => address),
    ["member-c", "member-d"],
  );
  for (const { state: left } of all) {
    t.deepEqual(left.members, ["member-a", "member-c", "member-d"]);
    t.true(state.written - left.value <= 1);
  }
});
