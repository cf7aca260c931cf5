import test from "ava";
import {
  fleet,
  openLoop,
  poisson,
  region,
  scenario,
  seconds,
  simulate,
  uniformKeys,
} from "../../../api/index.ts";

/** Sends twice the capacity of a 5 WCU table, for longer than its burst capacity lasts. */
const overload = (sdk: "javascript" | "java-2.57") =>
  simulate(
    scenario({
      name: "overload",
      question: "How long does a caller of a throttled table wait?",
      source: "a table that was bought too small",
      claims: [],
      faults: [],
      topology: { zones: ["a", "b", "c"].map((name) => ({ name, machines: 1 })), ...region },
      client: { sdk },
      tenants: [
        {
          name: "shop",
          zones: { a: 1 },
          workload: openLoop({
            arrivals: poisson({ perSecond: 10 }),
            writes: 1,
            keys: uniformKeys({ keys: 100 }),
            table: "t",
          }),
        },
      ],
      duration: seconds(30),
      settle: seconds(30),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [{ name: "t", capacity: { mode: "provisioned", read: 5, write: 5 } }],
          }),
          expect: [],
        },
      ],
    }),
  ).cases[0]!;

test("the latency of throttled requests includes their retries, and rejections are reported first", (t) => {
  const { measures, sentence } = overload("javascript");
  const value = (name: string) => measures[name]!.value;
  t.true(value("writeAttemptLatencyMax") < 20);
  t.true(value("writeLatencyMax") > 1_000);
  t.true(value("writeLatencyWithFailuresMax") >= value("writeLatencyMax"));
  const refused = value("requestsRejected");
  t.true(refused > 0);
  t.is(value("requestsServed"), (value("requests") - refused) / value("requests"));
  t.regex(sentence, /^[\d.]+ % of requests throttled/);
});

test("retries continue after the workload ends, so the Java SDK 2.57 completes requests that the JavaScript SDK abandons [slow]", (t) => {
  const [java, javascript] = [overload("java-2.57"), overload("javascript")].map(
    ({ measures }) => measures.requestsServed!.value,
  );
  t.true(java! > javascript!);
});
