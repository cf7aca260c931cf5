import test from "ava";
import { everyKind } from "./every-kind.test-helper.ts";
import { endOfWorkload } from "./fault-interval.ts";
import { readSchedule } from "./read-schedule.ts";

const spell = { from: 10, until: 20 };

test("every kind of fault survives a JSON round trip", (t) => {
  t.deepEqual(readSchedule(JSON.parse(JSON.stringify(everyKind))), everyKind.slice());
});

test("omitted fields get their defaults", (t) => {
  t.deepEqual(readSchedule([{ kind: "packet-loss", ...spell }]) as unknown[], [
    { kind: "packet-loss", share: 0.2, ...spell },
  ]);
});

const refusals: readonly (readonly [data: unknown, sentence: string])[] = [
  [{}, "The fault schedule is {}; expected a list of faults."],
  [undefined, "The fault schedule is missing; expected a list of faults."],
  [["crash"], 'Fault 1 is "crash"; expected an object with a "kind".'],
  [[[]], 'Fault 1 is []; expected an object with a "kind".'],
  [[{ kind: "crsh" }], 'Fault 1: there is no kind "crsh"; the nearest is "crash".'],
  [
    [{ kind: "zone_outage" }],
    'Fault 1: there is no kind "zone_outage"; the nearest is "zone-outage".',
  ],
  [
    [
      { kind: "crash", machine: "a", ...spell },
      { kind: "crash", machin: "a", ...spell },
    ],
    'Fault 2 (crash): there is no field "machin"; the nearest is "machine".',
  ],
  [
    [{ kind: "crash", ...spell }],
    'Fault 1 (crash): "machine" is missing; expected the name of a machine.',
  ],
  [
    [{ kind: "crash", machine: 7, ...spell }],
    'Fault 1 (crash): "machine" is 7; expected the name of a machine.',
  ],
  [
    [{ kind: "crash", machine: "a", from: 1.5, until: 20 }],
    'Fault 1 (crash): "from" is 1.5; expected a whole number of microseconds, 0 or more.',
  ],
  [
    [{ kind: "crash", machine: "a", from: "10 sec", until: 20 }],
    'Fault 1 (crash): "from" is "10 sec"; expected a time with a unit, such as 10s, 500ms or 2min.',
  ],
  [
    [{ kind: "crash", machine: "a", from: 20, until: 19 }],
    'Fault 1 (crash): "until" is 19; expected at least "from", which is 20.',
  ],
  [
    [{ kind: "restart", machine: "a", from: 20, until: 10 }],
    'Fault 1 (restart): "until" is 10; expected at least "from", which is 20.',
  ],
  [
    [{ kind: "zone-outage", zone: "", ...spell }],
    'Fault 1 (zone-outage): "zone" is ""; expected the name of a zone.',
  ],
  [
    [{ kind: "cut", groups: [["a"]], ...spell }],
    'Fault 1 (cut): "groups" is [["a"]]; expected two or more groups of machines or zones, such as [["a"],["b","c"]].',
  ],
  [
    [{ kind: "one-way-cut", senders: [], receivers: ["b"], ...spell }],
    'Fault 1 (one-way-cut): "senders" is []; expected a list of machines or zones, such as ["a"].',
  ],
  [
    [{ kind: "clog", between: [["a"], ["b"], ["c"]], ...spell }],
    'Fault 1 (clog): "between" is [["a"],["b"],["c"]]; expected two groups of machines or zones, such as [["a"],["b","c"]].',
  ],
  [
    [{ kind: "slow-disk", machine: "a", factor: 0.5, ...spell }],
    'Fault 1 (slow-disk): "factor" is 0.5; expected a factor of at least 1, such as 10.',
  ],
  [
    [{ kind: "slow-link", delay: -1, ...spell }],
    'Fault 1 (slow-link): "delay" is -1; expected a whole number of microseconds from 0 to 1800000000.',
  ],
  [
    [{ kind: "reordering", delay: 1_800_000_001, ...spell }],
    'Fault 1 (reordering): "delay" is 1800000001; expected a whole number of microseconds from 0 to 1800000000.',
  ],
  [
    [{ kind: "lost-unsynced-writes", machine: "a", confirmedToo: "yes", ...spell }],
    'Fault 1 (lost-unsynced-writes): "confirmedToo" is "yes"; expected true or false.',
  ],
  [
    [{ kind: "clock-drift", machine: "a", partsPerMillion: -1_000_000, ...spell }],
    'Fault 1 (clock-drift): "partsPerMillion" is -1000000; expected a whole number of µs per second above -1000000.',
  ],
  [
    [{ kind: "clock-jump", machine: "a", by: 5, ...spell }],
    'Fault 1 (clock-jump): there is no field "until"; expected machine, by, from or disabled.',
  ],
];

for (const [data, sentence] of refusals) {
  test(`rejected: ${sentence}`, (t) => {
    t.throws(() => readSchedule(data), { instanceOf: RangeError, message: sentence });
  });
}

const timelineEntries = [
  [
    { kind: "crash", machine: "a", from: "10s", until: "1.5min" },
    [{ kind: "crash", machine: "a", from: 10e6, until: 90e6 }],
  ],
  [
    { at: "10s", kill: "leader", for: "5s" },
    [{ kind: "kill", machine: "leader", from: 10e6, until: 15e6 }],
  ],
  [{ at: "1s", restart: "x" }, [{ kind: "restart", machine: "x", from: 1e6, until: 1e6 }]],
  [
    { at: 0, pause: ["x", "y"], until: "2s" },
    ["x", "y"].map((machine) => ({ kind: "pause", machine, from: 0, until: 2e6 })),
  ],
  [
    { at: "1s", partition: ["a", ["b", "c"]] },
    [{ kind: "cut", groups: [["a"], ["b", "c"]], from: 1e6, until: endOfWorkload }],
  ],
  [
    { at: "1s", isolate: "a", for: "1s" },
    [{ kind: "cut", groups: [["a"], ["other-zones"]], from: 1e6, until: 2e6 }],
  ],
  [
    { at: "1s", "packet-loss": "5%", between: ["a", "b"], for: "1s" },
    [{ kind: "packet-loss", share: 0.05, between: [["a"], ["b"]], from: 1e6, until: 2e6 }],
  ],
  [{ at: "1s", clog: "all", for: "1s" }, [{ kind: "clog", from: 1e6, until: 2e6 }]],
  [
    { at: "1s", "clock-jump": "x", by: "-50ms" },
    [{ kind: "clock-jump", machine: "x", by: -50_000, from: 1e6 }],
  ],
] as const;

for (const [entry, faults] of timelineEntries) {
  test(`reads ${JSON.stringify(entry)}`, (t) => {
    t.deepEqual(readSchedule([entry]) as unknown, faults);
  });
}

const timelineErrors = [
  [{ at: 10, crash: "x" }, /"at" is 10; expected a time with a unit/],
  [{ crash: "x" }, /"at" is missing/],
  [{ at: "-1s", crash: "x" }, /"at" is "-1s"/],
  [{ at: "1s", crsh: "x" }, /there is no fault "crsh"; the nearest is "crash"/],
  [{ at: "1s", crash: "x", pause: "y" }, /both "crash" and "pause"/],
  [{ at: "1s", crash: "x", fro: "1s" }, /no field "fro"; the nearest is "for"/],
  [{ at: "1s", crash: "x", for: "1s", until: "3s" }, /both "for" and "until"/],
  [{ at: "5s", crash: "x", until: "3s" }, /end after it starts at 5s/],
  [{ at: "1s", "clock-jump": "x", by: "1s", for: "1s" }, /no field "for"/],
  [{ at: "1s", "slow-link": 50 }, /"slow-link" is 50; expected a time with a unit/],
  [{ at: "1s" }, /names no fault/],
] as const;

for (const [entry, message] of timelineErrors) {
  test(`rejects the timeline entry ${JSON.stringify(entry)}`, (t) => {
    t.throws(() => readSchedule([entry]), { instanceOf: RangeError, message });
  });
}
