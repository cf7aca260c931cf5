import type { MessageGroup } from "./diagram-data.ts";

/**
 * Returns a lookup from message kind to group, given each group's kinds as a space-separated
 * string.
 */
export function messageGroups(
  kinds: Partial<Readonly<Record<MessageGroup, string>>>,
): (kind: string) => MessageGroup | undefined {
  const groups = new Map(
    Object.entries(kinds).flatMap(([group, names]) =>
      names.split(" ").map((kind) => [kind, group as MessageGroup] as const),
    ),
  );
  return (kind) => groups.get(kind);
}
