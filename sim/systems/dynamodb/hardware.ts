/** Assumed disk characteristics, which AWS has not published. */

import { lognormal } from "../../kernel/random/distribution.ts";
import { ms } from "../../kernel/time.ts";
import { capacitySettings, flushLatency } from "../../parts/settings/machine-settings.ts";

/** The default disk. A B-tree page read takes 0.15 ms at the median and 1.5 ms at p99. */
export const storageDisk = {
  flush: flushLatency,
  read: lognormal({ median: ms(0.15), p99: ms(1.5) }),
  diskBandwidth: capacitySettings.diskBandwidth.default,
};
