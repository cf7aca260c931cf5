/**
 * Process exit codes. The first three are verdicts. The others mean that no verdict was reached.
 */
export const exitCode = { holds: 0, broken: 1, unknown: 2, usage: 254, crash: 255 } as const;

export type ExitCode = (typeof exitCode)[keyof typeof exitCode];
