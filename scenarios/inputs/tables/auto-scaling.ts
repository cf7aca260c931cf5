/** Finds the Application Auto Scaling targets of a table, and applies them to its capacity. */

import { seconds } from "../../../sim/kernel/time.ts";
import type { DescribedCapacity, DescribedScaling } from "../../engine/described-table.ts";
import {
  describeUnreadScaling,
  getCapacitySetting,
  listDecidedSettings,
} from "./missing-values.ts";
import { type AddNote, type Note, noteAssumed, noteIgnored, warnIgnored } from "./notes.ts";
import { isUnresolved, quote, type ScalingRule, toPlaceholderText } from "./table-resource.ts";

/** A scalable target and its policy, in any file format. */
export interface ScalableTarget extends Omit<ScalingRule, "index" | "kind"> {
  readonly id: string;
  /** "table/NAME" or "table/NAME/index/INDEX". */
  readonly resourceId: unknown;
  /** Such as "dynamodb:table:WriteCapacityUnits". */
  readonly dimension: unknown;
  /** False if the template's condition for the target is false. */
  readonly isCreated?: boolean;
  readonly notes: readonly Note[];
}

export const notSimulated = {
  ignored: "only plain target tracking is simulated",
  note: { affectsAnswer: true },
};

/**
 * Returns the rules for the table that has one of `names`. A target that belongs to no table in the
 * file (`allNames`) might be meant for this one, so it is reported.
 */
export function selectScalingRules(
  targets: readonly ScalableTarget[],
  names: readonly string[],
  allNames: readonly string[],
  note: AddNote,
): readonly ScalingRule[] {
  return targets.flatMap(
    ({ id, resourceId, dimension, notes, isCreated, ...limits }): ScalingRule[] => {
      const [, table = "", index] =
        /^table\/(.+?)(?:\/index\/(.+))?$/.exec(toPlaceholderText(resourceId)) ?? [];
      const [, units] = /:(Read|Write)CapacityUnits$/.exec(String(dimension)) ?? [];
      if (!names.includes(table) && allNames.includes(table)) return [];
      if (!names.includes(table) || units === undefined) {
        const value = names.includes(table) ? dimension : resourceId;
        note({
          ...warnIgnored(
            id,
            `Ignored the auto scaling target ${id}: ${quote(value)} does not identify the capacity of a table in this file.`,
            "--wcu MIN..MAX, --rcu MIN..MAX",
          ),
          ...(isCreated !== false &&
            isUnresolved(value) &&
            describeUnreadScaling(`the target ${id}`)),
        });
        return [];
      }
      const kind = units === "Read" ? "read" : "write";
      // The flag that replaces a capacity also replaces its auto scaling.
      const decides = [getCapacitySetting(kind, index)];
      for (const each of notes)
        note(listDecidedSettings(each).length > 0 ? { ...each, decides, index } : each);
      if (isCreated === false) {
        note(
          warnIgnored(
            id,
            `Ignored the auto scaling target ${id}: its condition is false.`,
            "--wcu MIN..MAX, --rcu MIN..MAX",
          ),
        );
        return [];
      }
      return [{ ...limits, index, kind }];
    },
  );
}

/**
 * Applies the rules of a table or of one GSI. Auto scaling immediately moves a capacity that is
 * outside its range to the nearest limit.
 */
export function applyScalingRules(
  capacity: DescribedCapacity,
  rules: readonly ScalingRule[],
  index: string | undefined,
  note: AddNote,
): DescribedCapacity {
  let result = capacity;
  for (const [position, rule] of rules.entries()) {
    const { kind } = rule;
    const subject = `${kind} auto scaling${index === undefined ? "" : ` of ${index}`}`;
    const flag = `--${index === undefined ? "" : "index-"}${kind[0]}cu`;
    if (capacity.mode === "on-demand") {
      note(
        warnIgnored(
          subject,
          `Ignored ${subject}: the table is in on-demand mode.`,
          `${flag} MIN..MAX`,
        ),
      );
      continue;
    }
    if (rules.findIndex((other) => other.kind === kind) < position) {
      note(
        warnIgnored(
          subject,
          `Ignored a second range for ${subject}, ${quote(rule.min)} to ${quote(rule.max)}.`,
          `${flag} MIN..MAX`,
        ),
      );
      continue;
    }
    const policy = parsePolicy(rule, subject, flag, note);
    if (policy === undefined) continue;
    const { least, most } = policy;
    result = { ...result, [kind]: Math.min(most, Math.max(least, result[kind] ?? least)) };
    if (least === most) continue;
    const cooldowns = parseCooldowns(rule, subject, note);
    result = { ...result, scaling: { ...result.scaling, [kind]: { ...policy, ...cooldowns } } };
  }
  return result;
}

/**
 * The scale-out cooldown only makes the capacity that was just added count toward the next increase
 * (Application Auto Scaling user guide, cooldown period). Target tracking computes the total
 * capacity from the consumed units, so it counts that capacity anyway.
 */
function parseCooldowns(
  { scaleInCooldown, scaleOutCooldown }: ScalingRule,
  subject: string,
  note: AddNote,
): Pick<DescribedScaling, "scaleInCooldown"> {
  if (Number(scaleOutCooldown ?? 0) !== 0)
    note(
      noteIgnored(
        subject,
        "The scale-out cooldown has no effect, because it does not block a larger increase.",
      ),
    );
  const length = Number(scaleInCooldown ?? 0);
  if (Number.isSafeInteger(length * 1e6) && length >= 0)
    return length === 0 ? {} : { scaleInCooldown: seconds(length) };
  note(
    warnIgnored(
      subject,
      `Ignored the scale-in cooldown of ${subject}: ${quote(scaleInCooldown)} is not a number of seconds.`,
    ),
  );
  return {};
}

function parsePolicy(
  { index, kind, min, max, target }: ScalingRule,
  subject: string,
  flag: string,
  note: AddNote,
): DescribedScaling | undefined {
  const [least, most, percent] = [Number(min), Number(max), Number(target)];
  const describeMissing = (value: unknown) =>
    isUnresolved(value) && {
      missing: `the value of ${quote(value)} in ${subject} (${flag})`,
      decides: [getCapacitySetting(kind, index)],
      index,
    };
  if (!(Number.isInteger(least) && Number.isInteger(most) && least >= 1 && most >= least)) {
    note({
      ...warnIgnored(
        subject,
        `Ignored ${subject}: ${quote(min)} to ${quote(max)} is not a range of units.`,
        `${flag} MIN..MAX`,
      ),
      ...describeMissing([min, max].find(isUnresolved)),
    });
    return undefined;
  }
  if (percent >= 10 && percent <= 90) return { least, most, target: percent / 100 };
  const found =
    target === undefined ? "no target tracking policy" : `the unusable target ${quote(target)}`;
  if (least < most) {
    note({
      ...noteAssumed(
        subject,
        `The ${subject} has ${found}, so 70 % is assumed.`,
        `${flag} ${least}..${most}:50%`,
      ),
      ...describeMissing(target),
    });
  }
  return { least, most };
}
