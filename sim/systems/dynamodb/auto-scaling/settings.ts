/** The settings of auto scaling, each with its description, unit, default and source. */

import { minutes, seconds } from "../../../kernel/time.ts";
import { count, duration } from "../../../parts/settings/setting.ts";

const guide = "developer guide, auto scaling";

export const scalingSettings = {
  scaleOutEvaluationPeriods: count({
    default: 2,
    min: 1,
    meaning:
      "Consecutive minutes above the target utilization after which auto scaling increases a table's capacity.",
    source: guide,
  }),
  scaleInEvaluationPeriods: count({
    default: 15,
    min: 1,
    meaning:
      "Consecutive minutes at least 20 percentage points below the target utilization after which auto scaling decreases a table's capacity.",
    source: `${guide}; matches the alarms that Application Auto Scaling creates`,
  }),
  scalingPeriod: duration({
    default: minutes(1),
    min: seconds(1),
    meaning:
      "Length of the period, normally one minute, over which auto scaling measures consumed capacity.",
    source: guide,
  }),
  alarmDelay: duration({
    default: minutes(1),
    meaning:
      "Delay between the end of a measurement period and its evaluation by the auto scaling alarms.",
    source: `assumption; ${guide}: a short delay of up to a few minutes`,
  }),
  scaleOutCooldown: duration({
    default: seconds(0),
    meaning: "Minimum time between two capacity increases by auto scaling.",
    source: "Application Auto Scaling: 0 for tables and indexes, unless the policy says otherwise",
  }),
  scaleInCooldown: duration({
    default: seconds(0),
    meaning:
      "Minimum time between two capacity decreases by auto scaling, if the table file gives none. An increase ends it.",
    source: "Application Auto Scaling: 0 for tables and indexes, unless the policy says otherwise",
  }),
} as const;
