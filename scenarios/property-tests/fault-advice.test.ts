/** A property whose fault never had an effect passes after the change that its error suggests. */

import test from "ava";
import * as fc from "fast-check";
import { parse } from "yaml";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";
import type { GeneratedOptions } from "./generated-options.ts";

const expect = { holds: ["acknowledged-writes-survive"] };

const check = (drawn: fc.Arbitrary<object>, options: GeneratedOptions) => () =>
  everyScenarioHolds(
    drawn.map((keys) => ({ systems: "dynamodb", duration: "2s", expect, ...keys })),
    options,
  );

const drawCrashes = (systems: string, kind: string, ...added: object[]) =>
  fc.integer({ min: 200, max: 1_500 }).map((at) => ({
    systems,
    faults: [
      { at: "0s", [kind]: "leader" },
      { at: `${at}ms`, crash: "leader", for: "300ms" },
      ...added,
    ],
  }));

const readAddedFault = ({ message }: Error): object =>
  parse(/by adding the fault (\{.*\})\.$/m.exec(message)![1]!);

test("the suggested fault makes a crash tear a write on every seed [slow]", (t) => {
  const keys = { workload: { reads: "strong", items: 0 }, client: { timeout: "1s" } };
  const draw = (...added: object[]) =>
    drawCrashes("dynamodb-partition", "torn-write", ...added).map((each) => ({ ...each, ...keys }));
  const error = t.throws(check(draw(), { seed: 1 }), { message: /^None of 50 runs tested/ });
  // A search with fewer runs has fewer chances to tear a write.
  for (let seed = 1; seed <= 20; seed += 1)
    t.notThrows(check(draw(readAddedFault(error)), { seed, runs: seed === 1 ? 50 : 3 }));
});

for (const systems of ["dynamodb", "dynamo", "cassandra", "mongodb", "postgres"])
  test(`the suggested faults make ${systems} lose an unflushed write [slow]`, (t) => {
    const kind = "lost-unsynced-writes";
    const withoutCrash = fc.constant({ systems, faults: [{ at: "0s", [kind]: "leader" }] });
    const error = t.throws(check(withoutCrash, { runs: 1 }), { message: /crash that machine/ });
    t.notThrows(check(drawCrashes(systems, kind, readAddedFault(error)), { runs: 3 }));
  });

const changes: readonly (readonly [fault: string, advice: RegExp, change: string])[] = [
  ["crash: router-a", /no other fault has stopped/, "at: 0s, for: 100ms"],
  ["pause: router-a", /no other fault has stopped/, "pause: router-b"],
  ["step-down: follower", /write step-down: leader/, "step-down: leader"],
  ["slow-disk: router-b", /stores data, such as leader/, "slow-disk: leader"],
  ["isolate: router-b, for: 1us", /last longer/, "for: 1s"],
  ["packet-loss: 0.0001%", /raise its share/, "packet-loss: 5%"],
  ["clog: all, message: apend", /exactly that kind/, "message: append"],
  ["clock-jump: clients-a, by: 1ms", /a server, such as leader/, "clock-jump: leader"],
  ["pause: router-b, for: 0s", /length is 0.*raise that value/, "for: 1s"],
];

for (const [fault, advice, change] of changes)
  test(`the advice for "${fault}" leads to "${change}" [slow]`, (t) => {
    const checkWith = (keys: string) => {
      const last = { at: "1s", ...parse(`{ ${fault} }`), ...parse(`{ ${keys} }`) };
      const faults = [{ at: "500ms", crash: "router-a" }, last];
      return check(fc.constant({ faults }), { runs: 1 });
    };
    t.throws(checkWith(""), { message: advice });
    t.notThrows(checkWith(change));
  });

test("the advice for a duplication on connections is to use datagrams [slow]", (t) => {
  const faults = [{ at: "0s", duplication: "50%" }];
  t.throws(check(fc.constant({ faults }), { runs: 1 }), {
    message: /To give it an effect, set topology.transport to datagrams/,
  });
  t.notThrows(check(fc.constant({ faults, topology: { transport: "datagrams" } }), { runs: 1 }));
});
