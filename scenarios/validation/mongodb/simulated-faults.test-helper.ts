/** The faults on which the model is compared with a real replica set, and their simulation. */

export interface Experiment {
  readonly name: string;
  readonly fault: "kill" | "restart" | "step-down" | "pause-primary" | "pause-secondaries";
  /** How long the member stays paused, or the minimum time until it is started again. */
  readonly seconds: number;
  readonly writes: "majority" | "w:1";
}

export const experiments: readonly Experiment[] = [
  { name: "Both secondaries paused for 1.5 s", fault: "pause-secondaries", seconds: 1.5, writes: "majority" },
  { name: "Both secondaries paused for 3 s", fault: "pause-secondaries", seconds: 3, writes: "majority" },
  { name: "Primary paused for 15 s", fault: "pause-primary", seconds: 15, writes: "majority" },
  { name: "Primary killed, back after 5 s, w:1", fault: "kill", seconds: 5, writes: "w:1" },
  { name: "Primary killed, back after 15 s", fault: "kill", seconds: 15, writes: "majority" },
  { name: "replSetStepDown", fault: "step-down", seconds: 0, writes: "majority" },
  { name: "Primary restarted with SIGTERM", fault: "restart", seconds: 1, writes: "majority" },
];

export interface Outcome {
  readonly sent: number;
  readonly acknowledged: number;
  /** The final value of the counter. */
  readonly counter: number;
  readonly hasNewPrimary: boolean;
  /** The longest time between two acknowledgments, in seconds. */
  readonly outage: number;
}
