import { readFileSync } from "node:fs";

const readDoc = (path: string): string =>
  readFileSync(new URL(`../../../docs/${path}`, import.meta.url), "utf8");

export function readGuideSection(heading: string): string {
  const sections = readDoc("testing-protocols.md").split("\n## ");
  const section = sections.find((each) => each.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`the protocol guide has no section "${heading}"`);
  return section;
}

/** Returns the section on roles, the files that its reader copies, and its excerpt from `raft.ts`. */
export function readProtocolGuide() {
  const page = readGuideSection("Roles");
  const files = {
    "primary-backup.ts": readDoc("example/primary-backup.ts"),
    "conforms.test.ts": readDoc("example/primary-backup-conformance.ts"),
    "raft.ts": readDoc("example/raft.ts"),
  };
  return { page, files, excerpt: /^```ts\n(.*?)^```$/ms.exec(page)![1]! };
}
