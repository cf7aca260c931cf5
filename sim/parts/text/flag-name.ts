/** Stored runs have `--duration` under the key `length`. */
export const toShownFlag = (flag: string): string => (flag === "--length" ? "--duration" : flag);

export const toFlagName = (name: string): string =>
  toShownFlag(`--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`);
