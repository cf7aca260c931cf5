/** Scenarios with random faults for npm libraries that run unmodified. */

import { isDeepStrictEqual } from "node:util";
import * as q from "../../api/index.ts";
import { defineFinalCheck } from "../../properties/property.ts";
import { createScenario } from "./programs.test-helper.ts";

const load = (file: string) =>
  q.program<never>(new URL(`../../docs/example/libraries/${file}`, import.meta.url));

const converges = (node: q.ProgramRole<{ items: object }>): q.FinalProperty =>
  defineFinalCheck({
    name: "converges",
    statement: "All nodes have the same items.",
    source: "test",
    check(world) {
      const [first = {}, ...others] = world.instancesOf(node).map(({ state }) => state.view.items);
      const isSame = others.every((items) => isDeepStrictEqual(items, first));
      const reason = JSON.stringify([first, ...others]);
      return { verdict: isSame ? "holds" : "broken", checked: Object.keys(first).length, reason };
    },
  });

const underFaults = (...kinds: q.RandomFaultKind[]) => ({
  zones: "abc",
  duration: q.seconds(2),
  settle: q.seconds(3),
  randomFaults: { intensity: 1, dense: true, kinds },
});

const timing = { failover: q.ms(300) };

export const libraries = {
  yjs(): q.Scenario {
    const node = load("yjs.mjs");
    const input = underFaults("crash", "cut", "packet-loss", "torn-write");
    return createScenario(node, input, { timing }, [q.holds(converges(node))]);
  },
  scuttlebutt(): q.Scenario {
    const node = load("scuttlebutt.cjs");
    const input = underFaults("cut", "packet-loss", "pause");
    return createScenario(node, input, { timing }, [q.holds(converges(node))]);
  },
  tinyraft(): q.Scenario {
    const node = load("tinyraft.cjs");
    const [electionSafety] = q.logInvariants<
      q.ProgramState<{ term: number; isLeader: boolean }>,
      0
    >({
      role: node as never,
      term: ({ view }) => view.term,
      isLeader: ({ view }) => view.isLeader,
      log: () => [],
      commitIndex: () => 0,
    });
    const checks = { invariants: [electionSafety!] };
    return createScenario(node, underFaults("cut", "packet-loss", "pause"), { timing, checks });
  },
};
