import { defineReplicaLag, ReplicaLag } from "./replica-lag.ts";
import { testRule } from "./rule-table.test-helper.ts";

type Step = [replica: string, position: number, now: number];

testRule(
  "a write lags until the last of three replicas has it or a later one",
  (writes: "none" | "one" | "one-per-position", steps: Step[]) => {
    const tracker = new ReplicaLag();
    for (const [replica, position, now] of steps)
      tracker.advance("log", replica as never, position, ["a", "b", "c"] as never, now, writes);
    // The workload ends at 50 and the run at 100. A second call must count nothing again.
    tracker.finish(50, 100);
    tracker.finish(50, 200);
    const { count, max, pending } = tracker.lags.summarize();
    return { count, max, pending, nearest: tracker.nearestMax };
  },
  [
    [
      "one",
      [
        ["a", 3, 10],
        ["b", 3, 12],
        ["c", 3, 17],
      ],
      { count: 1, max: 7, nearest: 2 },
    ],
    [
      "one-per-position",
      [
        ["c", 3, 10],
        ["a", 3, 12],
        ["b", 3, 17],
      ],
      { count: 3, max: 7, nearest: 2 },
    ],
    ["none", [["a", 3, 10]], { count: 0, max: 0, nearest: 0 }],
    [
      "one",
      [
        ["a", 1, 10],
        ["a", 2, 13],
        ["b", 2, 14],
        ["c", 2, 19],
      ],
      { count: 2, max: 9, nearest: 4 },
    ],
    [
      "one",
      [
        ["a", 1, 10],
        ["b", 1, 11],
        ["c", 1, 12],
        ["a", 2, 20],
        ["b", 2, 25],
        ["c", 2, 28],
      ],
      { count: 2, max: 8, nearest: 5 },
    ],
    [
      "one",
      [
        ["a", 1, 50],
        ["b", 1, 53],
      ],
      { count: 1, max: 50, pending: 1, nearest: 3 },
    ],
    ["one", [["a", 1, 51]], { count: 0, max: 0, nearest: 49 }],
  ],
);

testRule(
  "the recorder ignores initial items and single copies, and has facts from 1 s",
  (times: Record<string, number>) => {
    const recorder = defineReplicaLag({} as never, {}, (_, report) =>
      report("log", 1, Object.keys(times) as never),
    )(9e6);
    for (const [address, now] of Object.entries(times))
      recorder.observer!.onStep!({ by: () => ({}), actor: { address } } as never, { now } as never);
    const run = { world: { now: 9e6 } } as never;
    return [
      recorder.measures(run).replicaLagMax?.value,
      recorder.facts!(run).replicaLag?.nearestMax,
    ];
  },
  [
    [{ a: 0, b: 2e6 }, [undefined, undefined]],
    [{ a: 1 }, [undefined, undefined]],
    [{ a: 1, b: 999_001 }, [999, undefined]],
    [{ a: 1, b: 1_000_001, c: 3_000_001 }, [3_000, 1e6]],
  ],
);
