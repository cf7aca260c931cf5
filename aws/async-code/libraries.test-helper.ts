/** Scenarios with random faults for npm libraries that run unmodified. */

import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as q from "../../api/index.ts";
import { defineFinalCheck } from "../../properties/contracts/property.ts";
import { findLibraries } from "../../scripts/requirements.js";
import { createScenario } from "./programs.test-helper.ts";

const locate = (file: string) => new URL(`../../docs/example/libraries/${file}`, import.meta.url);
const load = (file: string) => q.program<never>(locate(file));

/** Loads an adapter beside the large libraries, which only the full tier installs. */
function loadLarge(file: string) {
  const copy = join(findLibraries()!, file);
  copyFileSync(locate(file), copy);
  return q.program<never>(copy);
}

const converges = (node: q.ProgramRole<{ items: object }>): q.FinalCheck =>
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

export const largeLibraries = {
  automerge(): q.Scenario {
    const node = loadLarge("automerge.mjs");
    const input = underFaults("crash", "cut", "packet-loss");
    return createScenario(node, input, { timing }, [q.holds(converges(node))]);
  },
  pouchdb(): q.Scenario {
    const node = loadLarge("pouchdb.cjs");
    const input = underFaults("cut", "packet-loss", "pause");
    return createScenario(node, input, { timing }, [q.holds(converges(node))]);
  },
  skiff: (): q.Scenario =>
    createScenario(loadLarge("skiff.cjs"), underFaults("cut"), { timing }, [
      q.holds(q.recoversAfterHealing),
    ]),
  "broadcast-channel"(): q.Scenario {
    const node: q.ProgramRole<{ isLeader: boolean }> = loadLarge("broadcast-channel.mjs");
    const hasOneLeader = defineFinalCheck({
      ...{ name: "one-leader", statement: "One node is the leader.", source: "test" },
      check(world) {
        const { length } = world.instancesOf(node).filter(({ state }) => state.view.isLeader);
        return { verdict: length === 1 ? "holds" : "broken", checked: 3, reason: `${length}` };
      },
    });
    // The library assumes a bound on message delays, so network faults can leave two leaders.
    const input = underFaults("crash");
    return createScenario(node as never, input, { timing }, [q.holds(hasOneLeader)]);
  },
};
