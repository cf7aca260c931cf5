import type { ComparedSystem } from "../../properties/comparison-result.ts";

/** Returns the distinct names of the checks that ran on any of the systems. */
export const listCheckNames = (systems: readonly ComparedSystem[]): readonly string[] => [
  ...new Set(systems.flatMap(({ checks }) => checks.map(({ name }) => name))),
];
