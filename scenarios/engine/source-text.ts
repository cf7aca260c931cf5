/**
 * Removes our own cross-references from a source: claim IDs, as in "claims K3, K5; developer guide",
 * and the abbreviation after the title of an AWS post-event summary. A reader cannot look them up.
 */
export const removeInternalIds = (source: string): string =>
  source
    .split("; ")
    .map((part) =>
      part.replace(/^claims? [A-Z]\d+((, | and )[A-Z]\d+)*(: |$)|^PES\d+$| \(PES\d+\)/, ""),
    )
    .filter((part) => part !== "")
    .join("; ");
