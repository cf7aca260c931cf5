/**
 * The commands that start from a bundle (scripts/bundle-commands.js). A command that loads a user's
 * code cannot, because that code must share one copy of each module with the CLI.
 */
export const bundledCommands: readonly string[] = ["serve"];
