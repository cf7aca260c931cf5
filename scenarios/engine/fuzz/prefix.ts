/**
 * The prefix of every generated scenario's name. It has its own file so that the CLI can start
 * without loading the runner.
 */
export const fuzzPrefix = "fuzz:";
