import test from "ava";
import { readRequestLog } from "../../../scenarios/inputs/request-log/read-log.ts";
import { constant } from "../../kernel/random/distribution.ts";
import { ms } from "../../kernel/time.ts";
import { poisson } from "./arrivals.ts";
import { uniformKeys, zipf } from "./keys.ts";
import { createMix } from "./mix.ts";
import { closedLoop, isRecorded, openLoop, recorded } from "./workload.ts";

const keys = uniformKeys({ keys: 10 });
const arrivals = poisson({ perSecond: 500 });

test("a workload is plain data that survives a JSON round trip", (t) => {
  const load = openLoop({
    arrivals,
    writes: 0.5,
    reads: "eventual",
    keys: zipf({ keys: 100, exponent: 0.99 }),
  });
  t.deepEqual(load, {
    arrivals: { kind: "open", perSecond: 500 },
    mix: createMix({ get: 0.5, put: 0.5 }),
    reads: "eventual",
    keys: { kind: "zipf", keys: 100, exponent: 0.99 },
    valueBytes: 900,
    retries: true,
  });
  t.deepEqual(JSON.parse(JSON.stringify(load)), load);
});

test("a closed loop has workers with think time", (t) => {
  const load = closedLoop({
    perClient: 4,
    think: constant(ms(5)),
    writes: 1,
    keys,
    retries: false,
  });
  t.deepEqual(load.arrivals, { kind: "closed", perClient: 4, think: constant(ms(5)) });
  t.false(load.retries);
  t.is(load.reads, undefined);
});

test("a recorded workload is distinguished from a generated one", (t) => {
  const log = readRequestLog(["0,k,1,2,7,get,0"]);
  t.true(isRecorded(recorded({ log })));
  t.is(recorded({ log }).arrivals.scale, 1);
  t.false(isRecorded(openLoop({ arrivals, writes: 0, keys })));
});

test("incomplete, contradictory or invalid workloads are rejected", (t) => {
  const log = readRequestLog([]);
  const refused = (make: () => unknown, message: string) =>
    t.throws(make, { instanceOf: RangeError, message });
  refused(
    () => openLoop({ arrivals, keys }),
    'a workload needs exactly one of "writes" and "mix", got neither',
  );
  refused(
    () => openLoop({ arrivals, keys, writes: 0.5, mix: { get: 1 } }),
    'a workload needs exactly one of "writes" and "mix", got both',
  );
  refused(
    () => openLoop({ arrivals, keys, writes: 1.5 }),
    "expected a write fraction from 0 to 1, got 1.5",
  );
  refused(
    () => openLoop({ arrivals, keys, writes: 1, reads: { strong: 2 } }),
    "expected a fraction of strong reads from 0 to 1, got 2",
  );
  refused(
    () => openLoop({ arrivals, keys, writes: 1, valueBytes: -1 }),
    "expected a size in whole bytes, got -1",
  );
  refused(() => recorded({ log, scale: 0 }), "expected a scale above 0, got 0");
});
