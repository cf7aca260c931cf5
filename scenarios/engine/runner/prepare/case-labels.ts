/** Fills the labels of cases and the controls of a run with the values that its cases have. */

import { type ConfiguredCase, fillLabel, findValue } from "../../overrides/controls.ts";
import type { Scenario } from "../../scenario.ts";
import { listAllSettings } from "./client-settings.ts";
import type { PreparedCase } from "./prepare.ts";

/** Returns none for a scenario without controls and labels, which need not list its settings. */
export const listConfiguredCases = (
  { file, cases: own }: Scenario,
  cases: readonly PreparedCase[],
): readonly ConfiguredCase[] =>
  file?.controls || own.some(({ label }) => label)
    ? cases.map(({ chosen: { name }, assembled: { system, clientSettings } }) => ({
        name,
        settings: listAllSettings(system, clientSettings),
      }))
    : [];

export const labelCase = (
  { file }: Scenario,
  template: string | undefined,
  cases: readonly ConfiguredCase[],
  index: number,
): string | undefined =>
  template && fillLabel(template, (name) => findValue(name, file?.controls, cases, cases[index]));
