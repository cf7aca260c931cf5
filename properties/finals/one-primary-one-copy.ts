import { counted } from "../../sim/parts/counted.ts";
import type { FinalProperty, World } from "../property.ts";

interface PrimaryBackupSpec extends Pick<FinalProperty, "name" | "source"> {
  /** The system's terms for its replicas and its records, such as "members" and "document". */
  readonly keepers: string;
  readonly kept: string;
  /** Lists the nodes that accept writes at the end of the run. */
  readonly primaries: (world: World) => readonly string[];
  /** Maps each key to one description per replica. */
  readonly copiesOf: (world: World) => ReadonlyMap<string, readonly string[]>;
  /** The machines that hold the copies, in the order of `copiesOf`. */
  readonly machines?: (world: World) => readonly string[];
}

/**
 * Checks that a primary-backup system ends with exactly one primary and that all replicas agree.
 */
export const onePrimaryOneCopy = ({
  keepers,
  kept,
  primaries,
  copiesOf,
  machines,
  ...about
}: PrimaryBackupSpec): FinalProperty => ({
  kind: "final",
  isOfAnyLoad: true,
  statement: `After all faults have healed, there is exactly one primary and all ${keepers} have the same ${kept}s.`,
  ...about,

  judge(world) {
    const copies = copiesOf(world);
    const checked = copies.size;

    const broken = (reason: string) => ({ verdict: "broken", checked, reason }) as const;
    const leading = primaries(world);
    if (leading.length !== 1) {
      return broken(
        leading.length === 0
          ? "there is no primary"
          : `${leading.join(" and ")} are primaries at the same time`,
      );
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: `no ${kept} is stored` };
    const name = (index: number): string => machines?.(world)[index] ?? `copy ${index + 1}`;
    for (const [key, texts] of copies) {
      const other = texts.findIndex((text) => text !== texts[0]);
      if (other !== -1) {
        return broken(`${key} is ${texts[0]} on ${name(0)} but ${texts[other]} on ${name(other)}`);
      }
    }
    const reason = `all ${keepers} have the same ${counted(checked, kept)}`;
    return { verdict: "holds", checked, reason };
  },
});
