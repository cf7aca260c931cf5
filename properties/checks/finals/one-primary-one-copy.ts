import { counted } from "../../../sim/parts/text/counted.ts";
import { defineFinalCheck, type FinalCheck, type World } from "../../contracts/property.ts";

interface PrimaryBackupSpec extends Pick<FinalCheck, "name" | "source"> {
  /** The system's term for its replicas, such as "members". */
  readonly keepers: string;
  /** The system's term for one record, such as "document". */
  readonly recordNoun: string;
  /** Lists the nodes that accept writes at the end of the run. */
  readonly primaries: (world: World) => readonly string[];
  /** Maps each key to a text description of its value on each replica. */
  readonly copiesOf: (world: World) => ReadonlyMap<string, readonly string[]>;
  /** The machines that hold the copies, in the order of `copiesOf`. */
  readonly machines?: (world: World) => readonly string[];
}

const noPrimary = { name: "no-primary", commonName: "no primary at the end" };
const splitBrain = { name: "split-brain", commonName: "several primaries at the end" };

export const onePrimaryOneCopy = ({
  keepers: replicasNoun,
  recordNoun,
  primaries,
  copiesOf,
  machines,
  ...description
}: PrimaryBackupSpec): FinalCheck =>
  defineFinalCheck({
    label: `${replicasNoun} converge`,
    aspect: "consistency",
    violation: "replicas diverged",
    statement: `After all faults have healed, there is exactly one primary and all ${replicasNoun} have the same ${recordNoun}s.`,
    ...description,

    check(world) {
      const copies = copiesOf(world);
      const checked = copies.size;

      const broken = (reason: string) => ({ verdict: "broken", checked, reason }) as const;
      const primaryNames = primaries(world);
      if (primaryNames.length !== 1) {
        return primaryNames.length === 0
          ? { ...broken("there is no primary"), anomaly: noPrimary }
          : {
              ...broken(`${primaryNames.join(" and ")} are primaries at the same time`),
              anomaly: splitBrain,
            };
      }
      if (checked === 0)
        return { verdict: "unknown", checked, reason: `no ${recordNoun} is stored` };
      const name = (index: number): string => machines?.(world)[index] ?? `copy ${index + 1}`;
      for (const [key, texts] of copies) {
        const differingIndex = texts.findIndex((text) => text !== texts[0]);
        if (differingIndex !== -1) {
          return broken(
            `${key} is ${texts[0]} on ${name(0)} but ${texts[differingIndex]} on ${name(differingIndex)}`,
          );
        }
      }
      const reason = `all ${replicasNoun} have the same ${counted(checked, recordNoun)}`;
      return { verdict: "holds", checked, reason };
    },
  });
