/** The scenarios of the topic `core`, in the order of the guide. */
export const coreScenarios = [
  "leader-election",
  "quorum-writes",
  "cp-vs-ap",
  "gsi-lag",
  "hot-partition-throttling",
] as const;
