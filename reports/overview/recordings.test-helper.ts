/** Constructs the recordings behind an overview's pictures without a simulation. */

import { numberAttempts, put } from "../../properties/metrics/attempts.test-helper.ts";
import { createRun, type Sketch, span } from "../../properties/outcome/cases.test-helper.ts";
import type {
  Animation,
  AnimationRole,
  AnimationStep,
} from "../../properties/results/animation.ts";
import type { PartitionLoad, ResourceDemand } from "../../properties/results/capacity-demand.ts";
import type {
  CaseRecording,
  RunRecording,
  RunResult,
} from "../../properties/results/run-result.ts";
import type { LeadInput } from "../lead/lead-picture.ts";
import { createCaseView } from "../viewer/case-view.ts";

/** By default, a case has one served write in a workload of 10 s. */
export type RecordedCase = Partial<CaseRecording> & { readonly sketch?: Sketch };

export function createRecording(
  cases: readonly RecordedCase[],
  rest: Partial<RunResult> = {},
): RunRecording {
  const result = createRun(
    cases.map(({ sketch = {} }) => sketch),
    rest,
  );
  return {
    result,
    cases: cases.map(({ operations = [put(0, 1)], ...own }, index) => ({
      result: result.cases[index]!,
      operations: numberAttempts(operations),
      postures: [],
      windows: [],
      loadEnds: 10e6,
      ...own,
    })),
  };
}

export function createInput(recorded: readonly RecordedCase[]): LeadInput {
  const { result, cases } = createRecording(recorded);
  const views = cases.map((each, index) => createCaseView(each, index + 1));
  return { result, cases: views, leadCases: views };
}

const series = { requested: [5], consumed: [5], throttled: [0], limit: [10] };

export const resource = (
  loads: readonly PartitionLoad[],
  rest: Partial<ResourceDemand> = {},
): ResourceDemand => ({
  name: "orders",
  kind: "table",
  direction: "write",
  hasBurst: false,
  total: series,
  busiest: [series],
  partitions: loads.length,
  loads,
  firstRequestAt: 0,
  retries: 0,
  throttling: [],
  ...rest,
});

export const demand = (...resources: ResourceDemand[]): RecordedCase => ({
  demand: { interval: 10e6, resources, includesRetries: false },
});

/** The client "a" is on the majority side, and "b" on the minority side. */
export const divided = {
  operations: [put(2_000, 2_001), put(2_000, 2_001, { process: "b" })],
  impact: {
    staleReads: [],
    lostWrites: [],
    undoneDeletes: [],
    sides: (["majority", "minority"] as const).map((position, index) => {
      const names = [index === 0 ? "a" : "b"];
      return {
        zones: names,
        nodes: names,
        otherNodes: [],
        clients: names,
        partitions: [{ ...span(1, 5), position }],
      };
    }),
  },
} satisfies RecordedCase;

export const role = (name: string, part: AnimationRole["part"] = "keeper"): AnimationRole => ({
  role: name,
  machine: name,
  zone: "a",
  part,
});

export const message = (from: string, to: string) => ({
  ...{ sentAt: 2e6, arrivedAt: 2_001_000, from, to, event: undefined },
  ...({ kind: "put", group: "request", text: "put", fate: "delivered" } as const),
});

export const step = (rest: Partial<AnimationStep> = {}): AnimationStep => ({
  name: "write",
  text: "app writes. It waits.",
  ...span(2, 3),
  messages: [message("app", "n1")],
  requests: [0],
  ...rest,
});

export const roles = [
  role("app", "client"),
  role("idle", "client"),
  role("router", "between"),
  role("n1"),
  role("n2"),
  role("n3"),
];

export const animation = (rest: Partial<Animation> = {}): Animation => ({
  about: "requests",
  title: "",
  steps: [step()],
  roles,
  statuses: [],
  copies: [],
  leases: [],
  cuts: [],
  ...rest,
});

/** Returns the text of the first group of each match, without tags. */
export const listMatches = (html: string | undefined, pattern: RegExp): string[] =>
  Array.from(html?.matchAll(pattern) ?? [], ([, text]) => text!.replace(/<[^>]*>/g, ""));

export const listCaptions = (html: string | undefined) =>
  listMatches(html, /<figcaption>(.*?)<\/figcaption>/g);
