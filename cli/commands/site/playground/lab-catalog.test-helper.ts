import type { Catalog } from "./lab-catalog.ts";

/** The built-in scenarios that the tests open without the playground's bundle. */
export async function loadTestCatalog(): Promise<Catalog> {
  const names = ["leader-crash", "leader-election", "cp-vs-ap", "gsi-lag"];
  const files = names.map(async (name) => {
    const path = `../../../../scenarios/catalog/generated/${name}.generated.ts`;
    const { text, default: scenario } = await import(new URL(path, import.meta.url).href);
    return [name, { question: scenario.question, text }];
  });
  const load = () =>
    import("../../../../scenarios/catalog/consistency/two-writes-at-one-instant.ts");
  return { ...Object.fromEntries(await Promise.all(files)), "two-writes-at-one-instant": { load } };
}
