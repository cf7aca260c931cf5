/** Reads the manual, and the other files of the package that its pages link to. */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { posix } from "node:path";
import { listLinkTargets } from "../../../reports/site/markdown.ts";
import type { Site } from "../../../reports/site/site-model.ts";

export function readManual(): Site["articles"] {
  // The relative path differs between the sources and the build.
  const docs = ["../../../docs/", "../../../../docs/"]
    .map((path) => new URL(path, import.meta.url))
    .find((folder) => existsSync(folder))!;
  const manual = ["", "generated/", "internals/"]
    .flatMap((folder) => readdirSync(new URL(folder, docs)).map((file) => folder + file))
    .filter((file) => file.endsWith(".md"))
    .sort((one, other) => (one < other ? -1 : 1));
  const paths = new Set(manual);
  const articles = [];
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const text = readAsMarkdown(docs, path);
    articles.push({ name: path.replace(/\.md$/, ""), text, isManual: manual.includes(path) });
    for (const target of listLinkTargets(text)) {
      const [, file] = /^([\w./-]+?)\/?(#.*)?$/.exec(target) ?? [];
      const url = file && new URL(file, new URL(path, docs));
      if (url && existsSync(url)) paths.add(posix.relative(docs.pathname, url.pathname));
    }
  }
  return articles;
}

/** A browser would download a source file, so it becomes a page. A folder becomes a list of links. */
function readAsMarkdown(docs: URL, path: string): string {
  const url = new URL(path, docs);
  const title = `# \`${posix.join("docs", path)}\`\n\n`;
  if (statSync(url).isDirectory()) {
    const files = readdirSync(url, { withFileTypes: true }).filter((each) => each.isFile());
    const names = files.map(({ name }) => name).filter((name) => !name.startsWith("."));
    return (
      title + names.map((name) => `- [\`${name}\`](${posix.basename(path)}/${name})\n`).join("")
    );
  }
  const text = readFileSync(url, "utf8");
  if (!path.endsWith(".md")) return title + text.replaceAll(/^/gm, "    ");
  return text.replaceAll(
    /(?<=\]\()[\w/-]+\.(svg|png)(?=\))/g,
    (file, type) =>
      `data:image/${type === "svg" ? "svg+xml" : type};base64,${readFileSync(new URL(file, url), "base64")}`,
  );
}
