import test from "ava";
import type { IsolatedSide, Operation, OutageScopes } from "../../sim/client/history.ts";
import {
  get,
  noLeader,
  numberAttempts,
  period,
  put,
  throttled,
  timedOut,
  toValues,
} from "./attempts.test-helper.ts";
import { isClearlyLonger, namePlaces } from "./outage-list.ts";
import { joinRelapses, measureOutages, type OutageContext } from "./outages.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

testRule("an outage is clearly longer by both 1 s and 10%", isClearlyLonger, [
  [3e6, 2e6, true],
  [3e6 - 1, 2e6, false],
  [22e6, 20e6, true],
  [22e6 - 1, 20e6, false],
]);
const clientPlaces = new Map(
  Object.entries({ a: "us", b: "us", c: "eu" }).map(([zone, region]) => [zone, { zone, region }]),
);

testRule(
  "zones are named as Regions if they have all of their clients",
  (zones: string[]) => namePlaces({ operations: [], scopes: { clientPlaces } }, new Set(zones)),
  [
    [["c", "a"], { kind: "zone", names: ["a", "c"] }],
    [["a", "b"], { kind: "region", names: ["us"] }],
    [["a", "b", "c"], { kind: "region", names: ["eu", "us"] }],
  ],
);
const inZones = (...names: string[]) => ({ places: { kind: "zone", names } }) as const;

testRule("outages of one place less than 1 s apart are one intermittent outage", joinRelapses, [
  [
    [period(2999, 6000), period(1000, 2000), period(3000, 3500)],
    [{ ...period(2999, 6000), intermittent: period(1000, 6000) }],
  ],
  [
    [period(3000, 6000), period(1000, 2000)],
    [period(3000, 6000), period(1000, 2000)],
  ],
  [
    [period(0, 900), { ...period(0, 500), ...inZones("a") }],
    [period(0, 900), { ...period(0, 500), ...inZones("a") }],
  ],
]);

/**
 * Each lane has a client, a key with its own partition, and a request of 100 ms for every 500 ms:
 * a write that is served (.), fails (x) or is rolled back (!), or a read that is served (r) or fails (R).
 */
type Lanes = Record<string, string>;

const symbols: Record<string, object> = {
  ".": {},
  x: noLeader,
  "!": { argument: "lost" },
  r: { kind: "get" },
  R: { kind: "get", ...noLeader },
};

function measure(lanes: Lanes, scopes: OutageScopes = {}, explain?: OutageContext["explain"]) {
  const attempts = Object.entries(lanes).flatMap(([[process, key], lane]) =>
    [...lane].flatMap((symbol, at) =>
      symbol === " " ? [] : put(500 * at, 500 * at + 100, { process, key }, symbols[symbol]!),
    ),
  );
  const operations = numberAttempts(attempts.sort((one, other) => one.invoked - other.invoked));
  const rolledBack = new Set(
    operations.flatMap(({ argument, request }) => (argument ? request : [])),
  );
  const { metrics, ...facts } = measureOutages(
    {
      operations,
      scopes: { clientPlaces, rolledBack, findPartition: ({ key }) => key, ...scopes },
    },
    { loadEnds: 100e6, explain },
  );
  return { ...facts, ...toValues(metrics) };
}

const [up, down] = ["........", "..xxxx.."];
/** Writes failed from 1 s to 2.6 s, between the successes at 0.6 s and 3.1 s. */
const outage = { ...period(1000, 2600), maxLength: 2.5e6 };

testRule(
  "an outage names its zones or partitions if others were served in its middle half",
  (lanes: Lanes) => measure(lanes).outages.map((each) => each.outage),
  [
    [{ a1: up }, []],
    [{ a1: down, b2: down }, [outage]],
    [{ a1: down, b1: up }, [{ ...outage, ...inZones("a") }]],
    [{ a1: down, b2: up }, [{ ...outage, ...inZones("a") }]],
    [{ a1: down, a2: down, a3: up }, [{ ...outage, partitions: { affected: 2, total: 3 } }]],
    [
      { a1: down, a2: up, b1: up },
      [{ ...outage, ...inZones("a"), partitions: { affected: 1, total: 2 } }],
    ],
    [{ a1: down, a2: ".", b2: up }, [{ ...outage, partitions: { affected: 1, total: 2 } }]],
    [{ a1: down, a2: ".", b1: up, b2: up }, [{ ...outage, ...inZones("a") }]],
    [{ a1: down, b1: "...  ..." }, [outage]],
    [{ a1: down, b1: "...xx..." }, [outage]],
    [{ a1: down, b1: "....  .." }, [{ ...outage, ...inZones("a") }]],
    [{ a1: down, b1: "..  ...." }, [{ ...outage, ...inZones("a") }]],
    [
      { a1: "..xxxxxxxx.", b1: ".....xx...." },
      [
        { ...period(1000, 4600), maxLength: 4.5e6, ...inZones("a") },
        { ...period(2500, 3600), maxLength: 1.5e6 },
      ],
    ],
    [
      { a1: down, b1: "...xxx..", c1: up },
      [{ ...outage, places: { kind: "region", names: ["us"] } }],
    ],
    [{ a1: down, b1: "....xx..", c1: "....xx.." }, [outage]],
    [{ a1: "..xxxx ." }, [{ ...outage, maxLength: 3e6, isLowerBound: true }]],
    [{ a1: "..xxxx" }, [{ ...period(1000, 2600), isUnfinished: true }]],
    [{ a1: "..!xxx.." }, [outage]],
    [{ a1: "..x!xx.." }, [{ ...outage, hasRolledBackWrites: true }]],
  ],
);

testRule(
  "an outage needs 250 ms with a failure, or else five times the usual latency",
  (stalled: Operation) =>
    measureOutages(
      { operations: numberAttempts([put(0, 400), put(400, 800), stalled, put(4000, 4900)]) },
      { loadEnds: 9e6 },
    ).outage !== undefined,
  [
    [put(1000, 1249, timedOut), false],
    [put(1000, 1250, timedOut), true],
    [put(1000, 2999), false],
    [put(1000, 3000), true],
  ],
);

testRule(
  "the facts and metrics summarize the outages of each kind",
  (lanes: Lanes) => measure(lanes),
  [
    [{ a1: up }, like({ possibleOutage: undefined, endsInOutage: undefined })],
    [
      { a1: "rr" },
      like({ endsInOutage: undefined, longestOutageStart: 0, ninesPerMonth: undefined }),
    ],
    [
      { a1: down },
      like({
        longestOutage: [1600, 1600, 2500],
        longestOutageStart: 1,
        possibleOutage: 2.5e6,
        unfinishedOutages: undefined,
        localOutage: undefined,
      }),
    ],
    [
      { a1: "..xxxx...xx." },
      like({ outage: { ...outage, series: { count: 2, total: 2.2e6, isLowerBound: undefined } } }),
    ],
    [
      { a1: "..xxxx...xx" },
      like({
        endsInOutage: true,
        unfinishedOutages: 1,
        outage: { series: { isLowerBound: true } },
      }),
    ],
    [
      { a1: "..xxxx.xx...xx." },
      like({
        outage: { series: { count: 2, isLowerBound: true } },
        outages: [{ periods: [period(1000, 4100)] }],
      }),
    ],
    [
      { a1: down, b1: up },
      like({
        outage: undefined,
        localOutage: outage,
        outages: [{ scope: { access: "write", places: ["a"] } }],
      }),
    ],
    [{ a1: "..xxxx...xx.", b1: "..xxxx......" }, like({ outage, localOutage: undefined })],
    [
      { a1: "rrRRRRrr", a2: "rrrrrrrr" },
      like({
        readOutage: { ...outage, isPartial: true, partitions: undefined },
        outages: [{ scope: { access: "read" } }],
      }),
    ],
    [{ a1: "rrRRRrrr" }, like({ readOutage: undefined })],
    [{ a1: "rrRRRRrr", b1: down }, like({ readOutage: undefined })],
    [{ a1: "rrRRRRrrrRRr", b1: "..xx...." }, like({ readOutage: outage })],
  ],
);

testRule(
  "the outages beyond the 20 longest share one entry",
  (count: number) =>
    measure({ a1: ".xx.".repeat(count) })
      .outages.slice(20)
      .map((each) => each.outage),
  [
    [21, [{ ...period(40_500, 41_100), maxLength: 1.5e6 }]],
    [22, [{ ...period(40_500, 43_100), series: { count: 2, total: 1.2e6 } }]],
  ],
);
const isolate = (client: string, hasOtherClients: boolean) => ({
  ...period(1000, 3000),
  clients: new Set([client]),
  hasOtherClients,
});

testRule(
  "an outage says how it relates to the sides of a network partition",
  (lanes: Lanes, isolatedSides: IsolatedSide[]) => measure(lanes, { isolatedSides }),
  [
    [
      { a1: down, b1: up },
      [isolate("a", true)],
      like({
        outage: undefined,
        minorityOutage: [1600, 1600, 2500],
        outages: [{ scope: { side: "minority" } }],
      }),
    ],
    [{ b1: up }, [isolate("a", true)], like({ minorityOutage: undefined })],
    [
      { a1: down, b1: down },
      [isolate("a", true)],
      like({ outage: { isOutsidePartition: undefined, isOneSide: undefined } }),
    ],
    [
      { a1: "..xxxx...xx.", b1: ".........xx." },
      [isolate("a", true)],
      like({ outage: { isOutsidePartition: true } }),
    ],
    [
      { a1: down, b1: up },
      [isolate("a", false), isolate("b", false)],
      like({ outage: { isOneSide: true, sideCount: undefined }, localOutage: undefined }),
    ],
    [
      { a1: down, b1: down, c1: up },
      [isolate("a", false), isolate("b", false)],
      like({ outage: { sideCount: 2 } }),
    ],
    [{ a1: down, b1: down }, [isolate("a", false)], like({ outage: { isOneSide: undefined } })],
  ],
);

const phases = { detection: 1, election: 2, takeover: 3, takeoverActivity: "", retries: 4 };

testRule(
  "an outage is explained from its period and partition, and has phases only if its length is known",
  (lane: string) => {
    let query: unknown;
    const { outage } = measure({ a1: lane }, {}, (each) => {
      query = each;
      return { causes: [], phases };
    });
    return { query, ...outage };
  },
  [
    [
      down,
      like({
        query: {
          ...period(1000, 2600),
          resumedBy: 3.5e6,
          group: "1",
          throttles: [],
          rollbacks: [],
        },
        causes: [],
        phases,
      }),
    ],
    ["..x!xx .", like({ query: { rollbacks: [1.6e6] }, phases: undefined })],
    ["..xxxx", like({ query: { resumedBy: undefined } })],
  ],
);

test("only the writes that were throttled within an outage help to explain it", (t) => {
  const hot = { ...throttled, throttle: { reason: "Hot" } };
  const operations = numberAttempts([
    put(100, 900, timedOut),
    put(100, 101, hot),
    put(200, 201, hot),
    get(300, 301, hot),
    put(900, 901, hot),
  ]);
  const throttles: unknown[] = [];
  measureOutages(
    { operations },
    {
      loadEnds: 1e6,
      explain: (query) => {
        throttles.push(query.throttles);
        return { causes: [] };
      },
    },
  );
  t.deepEqual(throttles, [[200e3]]);
});

test("the usual latency is that of the fastest tenth, even if most writes were slow", (t) => {
  const operations = numberAttempts([
    put(0, 900),
    put(900, 1800),
    put(2000, 4000),
    put(4000, 4001),
  ]);
  t.like(measureOutages({ operations }, { loadEnds: 9e6 }).outage, period(2000, 4000));
});
