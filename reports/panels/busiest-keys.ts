import type { Operation } from "../../sim/client/history.ts";
import { isThrottled } from "../../sim/client/request-classes.ts";
import { countText, shareText } from "../../sim/parts/text/number-text.ts";
import { renderHtmlTable } from "../layout/table.ts";
import { type Markup, markup } from "../text/escape.ts";

interface KeyTraffic {
  readonly key: string;
  attempts: number;
  throttled: number;
}

const maxRows = 5;

/**
 * Lists the most requested keys. A key with a large share of the traffic makes its partition hot,
 * regardless of table size.
 */
export function renderBusiestKeys(workload: readonly Operation[]): Markup | undefined {
  const byKey = new Map<string, KeyTraffic>();
  for (const operation of workload) {
    const { key } = operation;
    const traffic = byKey.get(key) ?? { key, attempts: 0, throttled: 0 };
    byKey.set(key, traffic);
    traffic.attempts += 1;
    if (isThrottled(operation)) traffic.throttled += 1;
  }
  if (byKey.size < 2) return undefined;
  const rows = [...byKey.values()]
    .sort((one, other) => other.attempts - one.attempts || (one.key < other.key ? -1 : 1))
    .slice(0, maxRows);
  return markup`<h3 class="sub">Busiest keys</h3><div class="wide" tabindex="0">${renderHtmlTable({
    caption: `Top keys by attempts, out of ${countText(byKey.size)}`,
    columns: [
      { head: "Key", cell: ({ key }: KeyTraffic) => markup`<code>${key}</code>` },
      { head: "Attempts", number: true, cell: ({ attempts }) => countText(attempts) },
      {
        head: "Share of attempts",
        number: true,
        cell: ({ attempts }) => shareText(attempts / workload.length),
      },
      {
        head: "Throttled",
        number: true,
        cell: ({ attempts, throttled }) => shareText(throttled / attempts),
      },
    ],
    rows,
  })}</div>
`;
}
