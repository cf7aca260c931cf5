import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

/** Returns the HTML of each page of a site by its path, without the code of its scripts. */
export const readSitePages = (folder: string): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".html"))
      .map((file) => [
        file.replaceAll("\\", "/"),
        readFileSync(join(folder, file), "utf8").replaceAll(
          /(<script(?: type="text\/plain"[^>]*)?>).*?<\/script>/gs,
          "$1",
        ),
      ]),
  );

const findAll = (html: string, pattern: RegExp): readonly string[] =>
  [...html.matchAll(pattern)].map(([, value]) => value!);

/** Checks every link, form and search result, and that no page has the same ID twice. */
export function findLinkProblems(pages: ReadonlyMap<string, string>): readonly string[] {
  const ids = new Map([...pages].map(([file, html]) => [file, findAll(html, / id="([^"]*)"/g)]));
  return [...pages].flatMap(([file, html]) => {
    const targets = [
      ...findAll(html, / (?:href|src|action)="([^"]*)"/g),
      ...(file === "search.html" ? findAll(html, /"url":"([^"]*)"/g) : []),
    ];
    const broken = [...new Set(targets)].filter((target) => {
      if (target.startsWith("https:")) return false;
      const [, image] = /^data:image\/png;base64,(.*)$/.exec(target) ?? [];
      if (image !== undefined) return !atob(image).startsWith("\x89PNG");
      const [, chart] = /^data:image\/svg\+xml;base64,(.*)$/.exec(target) ?? [];
      if (chart !== undefined) return !/^<svg .*<\/svg>\s*$/s.test(atob(chart));
      const [path = "", fragment = ""] = target.split("#").map(decodeURIComponent);
      const linked = ids.get(path === "" ? file : posix.join(posix.dirname(file), path));
      // Scripts read these fragments as parameters.
      const isParameter = /^(file|scenario|tab|case|t|op|ev)=/.test(fragment);
      return linked === undefined || !(fragment === "" || isParameter || linked.includes(fragment));
    });
    const seen = new Set<string>();
    const repeated = ids.get(file)!.filter((id) => seen.size === seen.add(id).size);
    return [
      ...broken.map((target) => `${file} links to ${target}`),
      ...repeated.map((id) => `${file} repeats the ID ${id}`),
    ];
  });
}
