/**
 * Splits a recorded window by partition, because messages of several partitions obscure one another
 * in one diagram.
 */

import type { Window } from "../properties/result.ts";

export interface PartitionWindow {
  readonly name: string;
  readonly window: Window;
}

/**
 * Returns the window's main partition, including messages that belong to no partition, and the
 * other partitions, busiest first.
 */
export function splitWindowByPartition(window: Window): {
  readonly main: Window;
  readonly others: readonly PartitionWindow[];
} {
  const { partitions, messages } = window;
  if (partitions === undefined) return { main: window, others: [] };
  // `replicas` maps each replica's role to its partition.
  const { about: mainPartition, replicas } = partitions;
  const names = new Set(messages.flatMap(({ partition }) => partition ?? []));
  names.delete(mainPartition);
  const isMain = (partition: string | undefined): boolean =>
    (partition ?? mainPartition) === mainPartition;
  const others = [...names].map((name) => {
    const partitionMessages = messages.filter(({ partition }) => partition === name);
    const participants = new Set(partitionMessages.flatMap(({ from, to }) => [from, to]));
    return {
      name,
      window: {
        ...window,
        messages: partitionMessages,
        roles: window.roles.filter((role) => participants.has(role)),
        marks: window.marks.filter(({ role }) => replicas[role] === name),
        hidden: 0,
      },
    };
  });
  return {
    main: {
      ...window,
      messages: messages.filter(({ partition }) => isMain(partition)),
      roles: window.roles.filter((role) => isMain(replicas[role])),
      marks: window.marks.filter(({ role }) => isMain(replicas[role])),
    },
    others: others.sort(
      (one, other) =>
        other.window.messages.length - one.window.messages.length ||
        (one.name < other.name ? -1 : 1),
    ),
  };
}
