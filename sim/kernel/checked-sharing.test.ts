import test from "ava";
import {
  b,
  captureViolation,
  createListRole,
  runChecked,
  sender,
} from "./check-mode/checked.test-helper.ts";
import type { AnyRole } from "./role.ts";
import { address, createTestRole, type TestMessage } from "./sketch.test-helper.ts";
import { at, ms } from "./time.ts";

test("mutating a state array that was sent in a message is detected", (t) => {
  const role = createListRole((state, _event, effects) => {
    state.list.push(1);
    effects.send(b, { kind: "mine", list: state.list });
  });
  t.regex(
    captureViolation(role),
    /b modified read-only data: .* an object that it stored in one of those/,
  );
});

test("mutating an array in a later event after sending it is detected", (t) => {
  const role = createListRole((state, event, effects) => {
    if (event.kind !== "message") return;
    if (state.count++ === 0) effects.note({ kind: "mine", list: state.list } as TestMessage);
    else state.list.push(1);
  });
  t.regex(
    captureViolation(role),
    /b modified read-only data: a message, a record, .* stored in one of those/,
  );
});

test("mutating an array that is in both the state and a disk record is detected", (t) => {
  const role = createListRole((state, event, effects) => {
    if (event.kind !== "message") return;
    if (state.count++ === 0) {
      state.list = [7];
      effects.persist({ kind: "mine", list: state.list });
    } else state.list[0] = 8;
  });
  t.regex(
    captureViolation(role),
    /b modified read-only data: a message, a record, .* stored in one of those/,
  );
});

test("keeping and mutating an array from a received message is detected", (t) => {
  const role = createListRole((state, event) => {
    if (event.kind !== "message") return;
    if (state.count++ === 0) state.list = event.message.list as number[];
    else state.list.push(3);
  });
  t.regex(
    captureViolation(role),
    /b modified read-only data: a message, a record, .* stored in one of those/,
  );
});

test("mutating an object that is referenced twice in the state is detected", (t) => {
  const start = () => {
    const shared = [1];
    return { list: shared, again: shared, count: 0 };
  };
  const role = createTestRole<ReturnType<typeof start>>({
    start,
    handle: ({ list }) => void list.push(2),
  });
  t.regex(
    captureViolation(role),
    /^b at list from a: b is nondeterministic: state differs between two executions of the same event/,
  );
});

test("mutating a message is detected", (t) => {
  const role = createListRole((_, event) => {
    if (event.kind === "message") (event.message.list as number[]).push(3);
  });
  t.regex(captureViolation(role), /b modified read-only data/);
});

test("mutating the setup is detected", (t) => {
  const setup = { members: [1] };
  const role: AnyRole = {
    name: "grasping",
    start: (_self, given: typeof setup) => ({ members: given.members }),
    handle: (state: typeof setup) => {
      state.members.push(2);
    },
  };
  const options = {
    machines: [{ name: "m", zone: "z" }],
    placements: [
      { address: address("a"), machine: "m", role: sender, setup: undefined },
      { address: b, machine: "m", role, setup },
    ],
  };
  t.throws(() => runChecked(role, options).runUntil(at(ms(50))), {
    message: /modified read-only data: a message, a record, its setup/,
  });
});

test("sending a state object that is never mutated is allowed", (t) => {
  const role = createTestRole<{
    log: TestMessage[];
    byNumber: Map<number, TestMessage>;
    own: Set<number>;
  }>({
    start: () => ({ log: [], byNumber: new Map(), own: new Set() }),
    handle: (state, event, effects) => {
      if (event.kind !== "message" || event.from === b) return;
      const record: TestMessage = { kind: "record", n: state.log.length, list: [state.log.length] };
      state.log.push(record);
      state.byNumber.set(record.n!, record);
      state.own.add(record.n!);
      effects.persist(record);
      for (const logged of state.log) effects.send(b, logged);
      effects.send(b, { kind: "last", list: state.byNumber.get(0)!.list! });
    },
  });
  t.is(captureViolation(role), "nothing is wrong");
});

test("a new wrapper around part of the state may be kept, sent and read later", (t) => {
  interface Wrapped {
    list: number[];
    kept: { readonly around: TestMessage }[];
  }
  const role = createTestRole<Wrapped>({
    start: () => ({ list: [1], kept: [] }),
    handle: (state, event, effects) => {
      if (event.kind !== "message" || event.from === b) return;
      const around: TestMessage = { kind: "around", list: state.list };
      state.kept.push({ around });
      effects.send(b, around);
      // The sent list is frozen, so the state continues with a copy.
      state.list = [...state.list, state.kept[0]!.around.list!.length];
    },
  });
  t.is(captureViolation(role), "nothing is wrong");
});

test("a message that wraps part of the state and differs between executions is detected", (t) => {
  let hidden = 0;
  const role = createListRole((state, _event, effects) => {
    state.list[0] = hidden++;
    effects.send(b, { kind: "mine", list: state.list });
  });
  t.regex(
    captureViolation(role),
    /effect 1 differs between two executions of the same event: first .*"list":\[0\].*, then .*"list":\[1\]/,
  );
});
