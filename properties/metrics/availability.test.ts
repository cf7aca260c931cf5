import type { Operation } from "../../sim/client/history.ts";
import {
  conditionFailed,
  get,
  noLeader,
  numberAttempts,
  period,
  put,
  retry,
  throttled,
} from "./attempts.test-helper.ts";
import { type AvailabilityContext, computeAvailability, iterateRequests } from "./availability.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

testRule(
  "a request spans its first and last attempt, and the served ones come first",
  (attempts: Operation[]) =>
    [...iterateRequests(numberAttempts(attempts))].map(({ first, last }) => [
      first.request,
      last.request,
    ]),
  [
    [
      [
        put(0, 1, noLeader),
        put(0, 1, noLeader),
        put(2, 3, noLeader, retry(0)),
        put(2, 3, retry(1)),
        put(4, 5),
      ],
      [
        [1, 3],
        [4, 4],
        [0, 2],
      ],
    ],
    [[put(0, 1, retry(9))], []],
  ],
);

/** Returns each share as "served/sent". The deadline is 1 s. */
const countIn = (context: Partial<AvailabilityContext>) => (attempts: Operation[]) => {
  const { shares, samples } = computeAvailability(iterateRequests(numberAttempts(attempts)), {
    faults: [],
    cuts: [],
    zoneOf: new Map([
      ["a", "east"],
      ["b", "west"],
    ]),
    deadline: 1e6,
    ...context,
  });
  return Object.fromEntries(
    Object.entries(samples).map(([name, sent]) => [name, `${shares[name]!.value * sent}/${sent}`]),
  );
};

testRule("a request must be served within the deadline, including its retries", countIn({}), [
  [[], {}],
  [
    [put(5, 1005), put(5, 1006), put(5, 6, conditionFailed), put(5, 6, noLeader)],
    { availability: "2/4" },
  ],
  [[put(0, 1, throttled), put(2, 3, retry(0))], { availability: "1/1" }],
  [
    [put(0, 1, throttled), put(1000, 1001, retry(0)), put(0, 1)],
    { availability: "1/2", throttledRequestShare: "1/2" },
  ],
  [[put(0, 1, noLeader), put(2, 3, throttled, retry(0))], like({ throttledRequestShare: "1/1" })],
]);

testRule(
  "a request belongs to the period in which it was sent",
  countIn({ faults: [period(700, 900), period(100, 500)] }),
  [
    [[put(99, 101), put(500, 501)], { availability: "2/2" }],
    [
      [put(100, 500), put(499, 501, noLeader), put(900, 901), put(200, 201, throttled)],
      {
        availability: "2/4",
        availabilityDuringFaults: "1/2",
        availabilityAfterFaults: "1/1",
        throttledRequestShare: "1/4",
      },
    ],
    // A request that outlasts its fault counts only above 250 ms and five times the usual latency.
    [[put(0, 1), put(400, 650)], { availability: "2/2" }],
    [[put(0, 1), put(400, 651)], like({ availabilityDuringFaults: "0/1" })],
    [
      [put(0, 60), put(0, 1, noLeader), put(400, 700)],
      like({ availabilityDuringFaults: undefined }),
    ],
    [[put(0, 60), ...Array(9).fill(put(400, 701))], like({ availabilityDuringFaults: "0/9" })],
  ],
);

const cut = {
  ...period(100, 500),
  groupOf: new Map([
    ["east", 0],
    ["west", 1],
  ]),
  majority: 0,
};
const minority = { process: "b" };
const during = ["availability", "availabilityDuringFaults"];

testRule(
  "each side has shares for the last quarter, the failover and the time after healing",
  (attempt: Operation) =>
    Object.keys(
      countIn({
        faults: [cut],
        cuts: [cut, { ...cut, majority: undefined }],
        takeovers: [100e3, 300e3],
      })([attempt]),
    ).sort(),
  [
    [put(99, 100), ["availability"]],
    [put(200, 201, { process: "c" }), during],
    [put(299, 300), [...during, "availabilityMajority", "writeAvailabilityMajority"]],
    [
      get(300, 301),
      [
        ...during,
        "availabilityMajority",
        "availabilityMajorityAfterFailover",
        "readAvailabilityMajority",
      ],
    ],
    [get(399, 400, minority), [...during, "availabilityMinority", "readAvailabilityMinority"]],
    [
      put(400, 401, minority),
      [
        ...during,
        "availabilityMinority",
        "writeAvailabilityMinority",
        "writeAvailabilityMinoritySteadyState",
      ],
    ],
    [
      put(500, 501, minority),
      ["availability", "availabilityAfterFaults", "availabilityMinorityAfterPartition"],
    ],
  ],
);
