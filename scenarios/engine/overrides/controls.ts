/** A control is a scenario file's short name for one or more settings or paths. */

import type { RunControl } from "../../../properties/results/run-control.ts";
import { type DisplayedSetting, findSettingValue } from "../../../sim/parts/settings/setting.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { countOf, countText } from "../../../sim/parts/text/number-text.ts";

type Changes = Readonly<Record<string, string>>;

export interface Control {
  readonly name: string;
  readonly label: string;
  readonly note?: string | undefined;
  readonly targets: readonly ControlTarget[];
  /** In the file's order. A list of values has words that equal them. */
  readonly choices: readonly { readonly word: string; readonly value: string }[];
  /** The value in the unchanged file, which is one of the choices. */
  readonly default: string;
}

export interface ControlTarget {
  /** A setting or path, as `--set` takes it. */
  readonly name: string;
  /** Absent if the target applies to all cases. */
  readonly caseName?: string | undefined;
  /** The setting that it changes, whose value is known only when a case is assembled. */
  readonly setting?: string | undefined;
  /** The value of any other target. Absent if an option has replaced that part of the file. */
  readonly value?: string | undefined;
}

/** A case as it runs. */
export interface ConfiguredCase {
  readonly name?: string | undefined;
  readonly settings: readonly DisplayedSetting[];
}

const normalize = (text: string): unknown =>
  Number(text.replace(/\/s$/, "")) ||
  parseDuration(text) ||
  text
    .toLowerCase()
    .replace(/^true$/, "on")
    .replace(/^false$/, "off");

export const isSameValue = (one: string, other: string): boolean =>
  normalize(one) === normalize(other);

export const findChoice = ({ choices }: Pick<Control, "choices">, value: string) =>
  choices.find((each) => isSameValue(each.value, value));

/**
 * Replaces the name of each control with its targets.
 *
 * @throws RangeError for an unknown word, or if a target is also changed in another way
 */
export function expandControls(changes: Changes, controls: readonly Control[] = []): Changes {
  const given = controls.filter(({ name }) => Object.hasOwn(changes, name));
  if (given.length === 0) return changes;
  const expanded = new Map(
    Object.entries(changes).filter(([name]) => !given.some((each) => each.name === name)),
  );
  for (const control of given) {
    const value = toValue(control, changes[control.name]!);
    for (const { name } of control.targets) {
      if (expanded.has(name))
        throw new RangeError(`${name} is changed twice, once by the control ${control.name}`);
      expanded.set(name, value);
    }
  }
  return Object.fromEntries(expanded);
}

function toValue(control: Control, text: string): string {
  const { name, choices, targets } = control;
  const choice = choices.find(({ word }) => isSameValue(word, text)) ?? findChoice(control, text);
  if (choice || choices.every(({ word, value }) => word === value)) return choice?.value ?? text;
  const words = choices.map(({ word }) => word);
  throw new RangeError(
    `unknown ${name} "${text}"${didYouMean(text, words)} (${targets[0]!.name} takes other values)`,
  );
}

/**
 * Returns the word for the value that a control had, or the value of a setting.
 *
 * @param own the case that the text is about
 */
export function findValue(
  name: string,
  controls: readonly Control[] = [],
  cases: readonly ConfiguredCase[],
  own?: ConfiguredCase,
): string | undefined {
  const findSetting = (setting: string, among: readonly ConfiguredCase[]) =>
    among.map(({ settings }) => findSettingValue(settings, setting)).find(Boolean);
  const all = own ? [own, ...cases] : cases;
  const control = controls.find((each) => each.name === name);
  if (control === undefined) return findSetting(name, all);
  const [value] = all.flatMap((each) =>
    control.targets
      .filter(({ caseName = each.name }) => caseName === each.name)
      .flatMap(({ setting, value }) => (setting ? findSetting(setting, [each]) : value) ?? []),
  );
  return value && (findChoice(control, value)?.word ?? value);
}

/** Leaves out the controls that the run's cases do not have. */
export const listRunControls = (
  controls: readonly Control[] = [],
  cases: readonly ConfiguredCase[],
): readonly RunControl[] =>
  controls.flatMap((control) => {
    const { name, label, note, choices } = control;
    const value = findValue(name, controls, cases);
    const { word } = findChoice(control, control.default)!;
    const values = choices.map((each) => each.word);
    return value ? { name, label, value, default: word, values, ...(note && { note }) } : [];
  });

/** Examples: "10,000", "2 s", and "1 shard" with a noun. */
export function formatValue(value: string, noun?: string): string {
  if (/^\d+$/.test(value)) return noun ? countOf(Number(value), noun) : countText(Number(value));
  return [value.replace(/^([\d.]+)(us|ms|s|min|h)$/, "$1 $2"), noun].filter(Boolean).join(" ");
}

export const valuePlaceholder = /\{([\w.-]+)(?: as ([^{}]+))?\}/g;

/** Returns undefined if the run lacks one of the values. */
export function fillLabel(template: string, find: (name: string) => string | undefined) {
  if ([...template.matchAll(valuePlaceholder)].some(([, name]) => !find(name!))) return undefined;
  return template.replaceAll(valuePlaceholder, (_, name, noun) => formatValue(find(name)!, noun));
}
