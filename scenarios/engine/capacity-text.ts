import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import { countText, plainText } from "../../sim/parts/text/number-text.ts";
import type { DescribedCapacity } from "./described-table.ts";

/** Example: "provisioned, 200 RCU and 10 WCU". */
export function formatCapacity(capacity: DescribedCapacity): string {
  const { mode, read, write, scaling, maxRead, maxWrite, warmRead, warmWrite } = capacity;
  const formatPair = (
    prefix: string,
    reads: number | undefined,
    writes: number | undefined,
  ): string =>
    reads === undefined && writes === undefined
      ? ""
      : `, ${prefix}${[[reads, "RCU"] as const, [writes, "WCU"] as const]
          .flatMap(([units, of]) => (units === undefined ? [] : [`${countText(units)} ${of}`]))
          .join(" and ")}`;
  const throughput =
    mode === "provisioned"
      ? formatPair("", read, write)
      : formatPair("at most ", maxRead, maxWrite);
  const scaled = (["read", "write"] as const).flatMap((kind) => {
    const policy = scaling?.[kind];
    if (policy === undefined) return [];
    const { least, most, target = 0.7, scaleInCooldown } = policy;
    const cooldown = scaleInCooldown
      ? ` with a scale-in cooldown of ${formatDuration(scaleInCooldown)}`
      : "";
    return `, ${kind} capacity auto scaled from ${countText(least)} to ${countText(most)} at ${plainText(target * 100)} % utilization${cooldown}`;
  });
  return `${mode.replace("-", " ")}${throughput}${scaled.join("")}${formatPair("warm throughput ", warmRead, warmWrite)}`;
}
