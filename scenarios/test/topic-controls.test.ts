/** Every combination of the topics' listed values holds, and its answer is short and true. */

import test from "ava";
import { describeCap } from "../../properties/outcome/case-cells.ts";
import { summarizeFaults } from "../../properties/outcome/setup-line.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import cpVsAp from "../catalog/generated/cp-vs-ap.generated.ts";
import gsiLag from "../catalog/generated/gsi-lag.generated.ts";
import hotPartition from "../catalog/generated/hot-partition-throttling.generated.ts";
import leaderElection from "../catalog/generated/leader-election.generated.ts";
import quorumWrites from "../catalog/generated/quorum-writes.generated.ts";
import { formatValue } from "../engine/overrides/controls.ts";
import { editScenario } from "../engine/overrides/edit-scenario.ts";
import { listVariants } from "../engine/overrides/variants.ts";
import type { Scenario } from "../engine/scenario.ts";
import { simulate } from "../engine/testing/simulate.ts";

type Values = Readonly<Record<string, string>>;
/** By the sentence of the answer or of a note that the condition supports. */
type Claims = (values: Values, cases: readonly CaseResult[]) => Record<string, boolean>;

const read = (result: CaseResult | undefined, metric: string) =>
  result!.measures[metric]?.value ?? 0;
const toMillis = (text: string | undefined) => parseDuration(text!)! / 1_000;

const topics: readonly (readonly [Scenario, Claims])[] = [
  [
    leaderElection,
    ({ lease, detection, preVote }, [leader, , cutOff]) => {
      const excess = read(leader, "longestOutage") - Math.max(toMillis(lease), toMillis(detection));
      return {
        // The lease and the silence both began with the last heartbeat, and detection has jitter.
        "the longer wait decides": excess > -500 && excess < 1_000,
        "pre-vote prevents elections": preVote === "off" || !read(cutOff, "electionsStarted"),
        "without it, the follower starts elections":
          preVote === "on" || read(cutOff, "electionsStarted") > 0,
      };
    },
  ],
  [
    quorumWrites,
    ({ quorum }, [oneDown, , three, one, failover]) => ({
      "one loses writes": read(one, "lost") > 0,
      "three stop writes": read(three, "longestOutage") > 2_000,
      "a majority has the write": quorum === "1" || read(failover, "lost") === 0,
      "one replica can fail": quorum === "3" || read(oneDown, "longestOutage") < 500,
    }),
  ],
  [
    cpVsAp,
    (_, cases) => ({
      "CP rejects requests, and AP serves them": cases.every((each) => {
        const [label, served] = [describeCap(each)?.text, read(each, "minorityWritesServed")];
        return label === "CP"
          ? served < 0.5 && !read(each, "staleReads")
          : label !== "AP" || served > 0;
      }),
    }),
  ],
  [
    gsiLag,
    ({ indexWcu, updates }, [healthy, crashed, provisioned]) => ({
      "a full queue throttles": read(provisioned, "writesServed") < 1 === Number(indexWcu) < 27,
      "synchronous updates keep queries fresh":
        updates === "asynchronous" ||
        [healthy, crashed, provisioned].every((each) => read(each, "staleQueries") === 0),
      "synchronous updates lag too": read(crashed, "indexLagMax") > 1_000,
      "only synchronous updates delay writes":
        read(crashed, "writesServed") < 1 === (updates === "synchronous"),
      "a note names the shortened queue": /shortened queue/.test(provisioned!.note!),
      "a note has the lasting share of an overload":
        /lasting load/.test(provisioned!.note!) === Number(indexWcu) < 27,
      "a healthy GSI is close": read(healthy, "indexLagP50") < 20,
    }),
  ],
  [
    hotPartition,
    ({ shards, rate, wcu }, [hot, sharded]) => {
      const gain = read(sharded, "writesServed") - read(hot, "writesServed");
      // In 6 s, the burst adds at most one second of capacity.
      const consumed = read(hot, "writesServed") * Number.parseInt(rate!, 10) * 50;
      return {
        "one partition sustains 1,000 WCU": consumed < 1_400 && (rate === "10/s" || consumed > 900),
        "only other partitions help": (shards !== "1" && wcu !== "1000") || Math.abs(gain) < 0.05,
      };
    },
  ],
];

for (const [topic, listClaims] of topics)
  test(`every listed combination of ${topic.name} holds on three seeds with a true answer [slow]`, async (t) => {
    const controls = topic.file!.controls!;
    const vary = controls.map(({ name, choices }) => [name, choices.map(({ word }) => word)]);
    for (const { values } of listVariants(Object.fromEntries(vary))) {
      const scenario = await editScenario(topic, values);
      for (const seed of [1, 3, 7]) {
        const run = simulate(scenario, { seed, settings: values });
        const context = `seed ${seed}, ${JSON.stringify(values)}: ${run.sentence} ${run.cause}`;
        t.is(run.verdict, "holds", context);
        t.is(run.cases.length, topic.cases.length, context);
        const shown = Object.fromEntries(run.controls!.map(({ name, value }) => [name, value]));
        t.deepEqual(shown, values, context);
        const texts = [
          run.sentence,
          run.explanation,
          run.setup!.summary,
          // The setup line gives the length of a fault that all cases share by its start and end.
          summarizeFaults(run.cases.flatMap(({ faults }) => faults))?.length,
          ...run.cases.map(({ label }) => label),
        ]
          .join()
          .replaceAll("\u00a0", " ");
        const answer = `${run.sentence} ${run.cause}`;
        t.truthy(run.explanation, context);
        t.true(answer.split(/\s+/).length <= 45, context);
        // A control with a note is explained there, and not in the answer.
        const noted = run.controls!.flatMap(({ name, note }) => (note ? name : []));
        for (const [name, word] of Object.entries(values))
          t.true(
            noted.includes(name) || texts.includes(formatValue(word)),
            `${name} in ${context}`,
          );
        for (const [claim, isTrue] of Object.entries(listClaims(values, run.cases)))
          t.true(isTrue, `${claim}: ${context}`);
      }
    }
  });
