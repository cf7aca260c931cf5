import { deflateRaw } from "pako";
import { applyDisplayNames, type DisplayNames } from "../../properties/results/display-names.ts";
import { escapeScript, type Markup, markup, trusted } from "../text/escape.ts";

const maxPlainLength = 4_000;

/**
 * Embeds a value for `readData` in `browser/page-data.ts`. Large values are deflated with pako, which
 * gives the same bytes on every machine. Display names cannot be applied after that, so pass the case.
 */
export function renderData(
  name: string,
  value: unknown,
  recording: { readonly displayNames?: DisplayNames } = {},
): Markup {
  // The keys and replicas of a global table start with a Region's ID, as its zones do.
  const displayNames = { ...recording.displayNames };
  for (const [id, name] of Object.entries(displayNames))
    displayNames[id.split("-")[0]!] ??= name.slice(0, id.indexOf("-"));
  const json = applyDisplayNames(
    escapeScript(value),
    recording.displayNames ? [{ displayNames }] : [],
  );
  if (json.length <= maxPlainLength)
    return markup`<script type="application/json" data-name="${name}">${trusted(json)}</script>`;
  const bytes = deflateRaw(json, { level: 3 });
  let binary = "";
  for (let start = 0; start < bytes.length; start += 8_192)
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, start + 8_192));
  return markup`<script type="application/octet-stream" data-name="${name}">${trusted(btoa(binary))}</script>`;
}
