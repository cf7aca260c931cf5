/** Formats a count with a singular or plural noun, such as "1 key", "3 keys" or "2 entries". */
export const counted = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`;
