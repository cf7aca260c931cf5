import { readFileSync } from "node:fs";

/** Returns `docs/templates/PAGE.md` with each line `{{name}}` replaced by the part of that name. */
export function fillPageTemplate(page: string, parts: Readonly<Record<string, string>>): string {
  const path = `docs/templates/${page}.md`;
  const template = readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
  const unused = new Set(Object.keys(parts));
  const text = template.replaceAll(/^\{\{(\w+)\}\}$/gm, (placeholder, name: string) => {
    if (!unused.delete(name)) throw new Error(`${path} has an unknown or repeated ${placeholder}`);
    return parts[name]!.trim();
  });
  if (unused.size > 0) throw new Error(`${path} has no placeholder for ${[...unused].join(", ")}`);
  return text;
}
