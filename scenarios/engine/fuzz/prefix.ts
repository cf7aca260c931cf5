/** Starts the name of every generated scenario. It has its own file so that the CLI can start without the runner. */
export const fuzzPrefix = "fuzz:";
