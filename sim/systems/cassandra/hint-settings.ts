/** The settings of hinted handoff. */

import { minutes, ms, seconds } from "../../kernel/time.ts";
import { duration, onOff, type Setting } from "../../parts/settings/setting.ts";
import { parseNonNegative } from "../../parts/text/number-syntax.ts";

const kibibyte = 1_024;
const unitBytes: Readonly<Record<string, number>> = { B: 1, K: kibibyte, M: 1 << 20, G: 1 << 30 };

/** The value is in bytes per second. A plain number is in KiB, as in cassandra.yaml before 4.1. */
const hintedHandoffThrottle: Setting<number> = {
  native: ["hinted_handoff_throttle", "hinted_handoff_throttle_in_kb"],
  default: 1_024 * kibibyte,
  meaning:
    "hinted_handoff_throttle: the size of the hints that one node can receive per second. Each other node of the ring gets an equal share. 0KiB removes the limit.",
  source: "cassandra.yaml; HintsDispatchExecutor",
  unit: "size",
  format: (bytes) => (bytes % kibibyte === 0 ? `${bytes / kibibyte}KiB` : `${bytes}B`),
  parse(input) {
    const [, digits = "", unit = "KiB"] = /^(.*?) ?(B|[KMG]i?B)?(?:\/s)?$/.exec(input) ?? [];
    const value = Math.ceil((parseNonNegative(digits) ?? Number.NaN) * unitBytes[unit[0]!]!);
    if (value > Number.MAX_SAFE_INTEGER) return { expected: "at most 8388607GiB" };
    return Number.isSafeInteger(value)
      ? { value }
      : { expected: "a size such as 1024KiB or 10MiB" };
  },
};

export const hintSettings = {
  hintedHandoff: onOff({
    native: "hinted_handoff_enabled",
    default: true,
    meaning:
      "hinted_handoff_enabled: whether a coordinator stores hints for nodes that miss writes.",
    source: "cassandra.yaml",
  }),
  hintWindow: duration({
    native: ["max_hint_window", "max_hint_window_in_ms"],
    bareUnit: "ms",
    default: minutes(180),
    meaning:
      "max_hint_window: how long a node can be down before hints are no longer stored for it.",
    source: "cassandra.yaml",
  }),
  hintWindowPersistent: onOff({
    native: "hint_window_persistent_enabled",
    default: true,
    meaning:
      "Whether the hint window is measured from the oldest stored hint instead of from the start of the latest outage.",
    source: "cassandra.yaml, hint_window_persistent_enabled, since 4.1",
  }),
  hintDeliveryInterval: duration({
    default: seconds(10),
    min: ms(10),
    meaning:
      "How often a node sends its closed hint files to live nodes, and closes the open ones.",
    source: "HintsDispatchTrigger: every 10 s",
  }),
  hintFlushPeriod: duration({
    native: ["hints_flush_period", "hints_flush_period_in_ms"],
    bareUnit: "ms",
    default: seconds(10),
    min: ms(1),
    meaning:
      "hints_flush_period: how often a node moves its new hints from memory to a file. Until then, a kill or a crash loses them.",
    source: "cassandra.yaml",
  }),
  hintedHandoffThrottle,
} as const;
