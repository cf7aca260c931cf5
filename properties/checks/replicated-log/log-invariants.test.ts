import test from "ava";
import { createTestRole, fault, simulate } from "../../../sim/kernel/sketch.test-helper.ts";
import { at, ms } from "../../../sim/kernel/time.ts";
import { monitorInvariants } from "../../recorders/invariant-monitor.ts";
import type { LogAccessors } from "./log-accessors.ts";
import { logInvariants } from "./log-invariants.ts";

interface Entry {
  readonly term: number;
  readonly command: string;
}

interface NodeState {
  term: number;
  leads: boolean;
  log: readonly Entry[];
  commit: number;
  first: number;
  group: string;
}

/** A node's new state, or a crash. The next change of a crashed node is the state that it recovers. */
type Change = readonly [node: string, change: Partial<NodeState> | "crash"];

type Options = Partial<LogAccessors<NodeState, Entry>>;

/** Parses a log such as "1x 2y", in which each entry is a term and a command. */
const parseLog = (text: string): Entry[] =>
  text.split(" ").map((word) => ({ term: Number.parseInt(word, 10), command: word.slice(1) }));

const accessors = {
  term: (state: NodeState) => state.term,
  isLeader: (state: NodeState) => state.leads,
  log: (state: NodeState) => state.log,
  commitIndex: (state: NodeState) => state.commit,
  firstIndex: (state: NodeState) => state.first,
};

/** Applies one change per millisecond to three nodes, and returns the findings by name. */
function runSchedule(schedule: readonly Change[], options: Options = {}) {
  const role = createTestRole<NodeState>({
    start(effects, _disk, self) {
      const now = Math.floor(simulation.now / 1_000);
      for (const [time, [node]] of schedule.entries())
        if (node === self && time >= now)
          effects.setTimer(`${time}`, ms(time - now), ms(time - now));
      const empty = { term: 0, leads: false, log: [], commit: 0, first: 1, group: "g" };
      return {
        ...empty,
        ...(schedule[now]?.[0] === self && now > 0 && (schedule[now][1] as object)),
      };
    },
    handle(state, event) {
      const change = event.kind === "timer" ? schedule[Number(event.timer)]![1] : "crash";
      if (change !== "crash") Object.assign(state, change);
    },
  });
  const faults = schedule.flatMap(([node, change], time) => {
    if (change !== "crash") return [];
    const next = schedule.findIndex(([other], later) => other === node && later > time);
    const machine = `on-${node}`;
    return fault(
      time,
      next < 0 ? 999 : next,
      (world) => world.crash(machine),
      (world) => world.restart(machine),
    );
  });
  const monitor = monitorInvariants(logInvariants({ role, ...accessors, ...options }));
  const simulation = simulate(
    { a: role, b: role, c: role },
    { faults, observers: [monitor.observer] },
  );
  simulation.runUntil(at(ms(schedule.length)));
  const findings = monitor.findings(simulation.world);
  return Object.fromEntries(findings.map(({ invariant, finding }) => [invariant.name, finding]));
}

const listViolations = (schedule: readonly Change[], options?: Options) =>
  Object.entries(runSchedule(schedule, options))
    .filter(([, { verdict }]) => verdict === "broken")
    .map(([name, { reason }]) => `${name}: ${reason}`);

const listVerdicts = (schedule: readonly Change[], options?: Options) =>
  Object.entries(runSchedule(schedule, options)).map(([name, { verdict }]) => `${name} ${verdict}`);

const failover: readonly Change[] = [
  ["a", { term: 1, leads: true, log: parseLog("1x 1y") }],
  ["b", { term: 1, log: parseLog("1x") }],
  ["a", { commit: 1 }],
  ["b", { term: 2, leads: true, log: parseLog("1x 2z") }],
  ["c", { term: 2, log: parseLog("1x 2z") }],
  ["b", { commit: 2 }],
];

test("all four invariants hold in a failover that leaves a stale leader", (t) => {
  t.deepEqual(listVerdicts(failover), [
    "election-safety holds",
    "log-matching holds",
    "leader-completeness holds",
    "state-machine-safety holds",
  ]);
});

test("an invariant that had nothing to check does not hold", (t) => {
  const idle = listVerdicts([["a", { term: 1 }]]);
  t.true(idle.length === 4 && idle.every((text) => text.endsWith(" unknown")));
  t.deepEqual(listVerdicts(failover, { role: createTestRole({}) }), idle);
});

const long = parseLog(Array.from({ length: 500 }, (_, index) => `1n${index}`).join(" "));

const violations: Readonly<Record<string, readonly [readonly Change[], ...string[]]>> = {
  "two leaders of one term, at different times": [
    [
      ["a", { term: 3, leads: true }],
      ["a", "crash"],
      ["b", { term: 3, leads: true }],
    ],
    "election-safety: a and b were both elected leader of term 3",
  ],
  "different commands with the same index and term": [
    [
      ["a", { log: parseLog("1x") }],
      ["b", { log: parseLog("1y") }],
    ],
    'log-matching: b and a both have an entry of term 1 at index 1, but their logs differ at index 1: b has {command: "y", term: 1}, and a has {command: "x", term: 1}',
  ],
  "a shared entry after different entries, in a recovered log": [
    [
      ["b", "crash"],
      ["a", { log: parseLog("1x 3z") }],
      ["b", { log: parseLog("2y 3z") }],
    ],
    'log-matching: b and a both have an entry of term 3 at index 2, but their logs differ at index 1: b has {command: "y", term: 2}, and a has {command: "x", term: 1}',
  ],
  "a leader whose log is too short": [
    [...failover, ["c", "crash"], ["c", { term: 3, leads: true, log: parseLog("1x") }]],
    'leader-completeness: c is the leader of term 3, but lacks the entry at index 2 that b committed in term 2, {command: "z", term: 2}: its log ends at index 1',
  ],
  "a leader that truncates its log": [
    [...failover.slice(0, 4), ["b", { log: [] }]],
    'leader-completeness: b is the leader of term 2, but lacks the entry at index 1 that a committed in term 1, {command: "x", term: 1}: its log ends at index 0',
  ],
  "a commit by a deposed leader, after the election": [
    [...failover.slice(0, 4), ["a", { commit: 2 }]],
    'leader-completeness: b is the leader of term 2, but lacks the entry at index 2 that a committed in term 1, {command: "y", term: 1}: it has {command: "z", term: 2}',
  ],
  "a follower that commits a stale entry": [
    [...failover, ["a", { term: 2, leads: false, commit: 2 }]],
    'state-machine-safety: two different entries were committed at index 2: b committed {command: "z", term: 2}, and later a committed {command: "y", term: 1}',
  ],
  "a replaced entry early in a long committed log": [
    [
      ["a", { log: long, commit: 500 }],
      ["a", { log: long.with(6, { term: 1, command: "x" }) }],
    ],
    'state-machine-safety: two different entries were committed at index 7: a committed {command: "n6", term: 1}, and later a committed {command: "x", term: 1}',
  ],
  "a conflict in a compacted log": [
    [...failover, ["c", { first: 2, log: parseLog("3w"), commit: 2 }]],
    'state-machine-safety: two different entries were committed at index 2: b committed {command: "z", term: 2}, and later c committed {command: "w", term: 3}',
  ],
};

for (const [title, [schedule, ...expected]] of Object.entries(violations)) {
  test(`reports ${title}`, (t) => {
    t.deepEqual(listViolations(schedule), expected);
  });
}

const correct: Readonly<Record<string, readonly Change[]>> = {
  "a restart that resets the commit index and loses unflushed entries and terms": [
    ...failover,
    ["c", "crash"],
    ["c", { term: 1, log: parseLog("1x") }],
    ["c", { term: 2, log: parseLog("1x 2z"), commit: 2 }],
  ],
  "a node that leads a term again after it lost that term and its entries": [
    ["a", { term: 1, leads: true, log: parseLog("1x") }],
    ["a", "crash"],
    ["a", { term: 1, leads: true, log: parseLog("1y"), commit: 1 }],
  ],
  "a late winner of a term before the commit": [
    ["a", { term: 4, leads: true, log: parseLog("2x 4y"), commit: 2 }],
    ["b", { term: 3, leads: true }],
  ],
  "a leader that compacted its log, and a snapshot that replaces a stale log": [
    ...failover,
    ["a", { term: 2, leads: false, first: 3, log: [], commit: 2 }],
    ["a", { term: 3, leads: true, log: parseLog("3w") }],
    ["c", { term: 3, first: 2, log: parseLog("2z 3w"), commit: 3 }],
    ["c", "crash"],
    ["c", { term: 3, log: parseLog("1x 2z 3w"), commit: 3 }],
  ],
  "a commit index beyond the end of the log": [...failover, ["c", { commit: 9 }]],
  "equal entries whose fields differ in order or are undefined": [
    ...failover,
    ["c", { log: [{ command: "x", term: 1, client: undefined } as Entry], commit: 1 }],
  ],
};

for (const [title, schedule] of Object.entries(correct)) {
  test(`accepts ${title}`, (t) => {
    t.deepEqual(listViolations(schedule), []);
  });
}

test("groups are checked separately, and a node may move to another group", (t) => {
  const schedule: readonly Change[] = [
    ["a", { term: 1, leads: true, log: parseLog("1x"), commit: 1 }],
    ["b", { group: "h", term: 1, leads: true, log: parseLog("1y"), commit: 1 }],
    ["c", { term: 2, leads: true, log: parseLog("1x") }],
    ["c", { group: "h", term: 1, leads: false, log: parseLog("1y") }],
    ["a", { log: parseLog("1x 1z"), commit: 2 }],
  ];
  const options: Options = { group: (state) => state.group };
  t.deepEqual(listViolations(schedule, options), []);
  t.is(listViolations(schedule).length, 3);
  t.deepEqual(listViolations([...schedule, ["c", { leads: true }]], options), [
    "election-safety: in group h, b and c were both elected leader of term 1",
  ]);
});

test("entries without a term are compared by content, and log matching is left out", (t) => {
  const options: Options = { entryTerm: false, entryContent: ({ command }) => command };
  const proposedAgain: Change = ["c", { term: 3, leads: true, log: parseLog("3x 3z"), commit: 2 }];
  t.deepEqual(listVerdicts([...failover, proposedAgain], options), [
    "election-safety holds",
    "leader-completeness holds",
    "state-machine-safety holds",
  ]);
  t.deepEqual(listViolations([...failover, ["a", { term: 3 }]], options), [
    'leader-completeness: a is the leader of term 3, but lacks the entry at index 2 that b committed in term 2, "z": it has "y"',
  ]);
});

test("a step reads a bounded number of entries of a long committed log", (t) => {
  let reads = 0;
  const log = new Proxy(long, {
    get(target, key) {
      reads += 1;
      return Reflect.get(target, key);
    },
  });
  const steps = Array.from({ length: 200 }, (): Change => ["a", { log, commit: 500 }]);
  t.deepEqual(listViolations(steps), []);
  t.true(reads < 100 * steps.length, `${reads} reads`);
});

const invalid: readonly (readonly [object, string])[] = [
  [{ role: "raft" }, 'needs "role": the object with start and handle that keeps the log'],
  [{ term: undefined }, `needs "term" to be a function of the role's state, but it is undefined`],
  [{ entryTerm: "t" }, 'needs "entryTerm" to be a function of a log entry, but it is "t"'],
  [{ leader: () => true }, "did you mean isLeader?"],
  [{ term: () => undefined }, "term returned undefined for a: expected a number"],
  [{ isLeader: () => "b" }, 'isLeader returned "b" for a: expected true or false'],
  [{ log: () => new Map() }, "log returned {} for a: expected an array of entries"],
  [{ log: () => [null] }, "expected entries without gaps or placeholders"],
  [{ commitIndex: () => -1 }, "returned -1 for a: expected 0 or a log index, which starts at 1"],
  [{ firstIndex: () => 0 }, "returned 0 for a: expected a log index, which starts at 1"],
  [{ group: () => undefined }, "group returned undefined for a: expected a string or a number"],
  [{ entryTerm: () => "1" }, 'entryTerm returned "1" for a: expected a number'],
  [{ log: () => [{ view: 1 }] }, "or to false if entries have no term"],
];

test("invalid accessors are rejected with the cause", (t) => {
  for (const [options, ending] of invalid) {
    const { message } = t.throws(() => runSchedule(failover, options), { instanceOf: RangeError });
    t.true(message.endsWith(ending), message);
  }
});
