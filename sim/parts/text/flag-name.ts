/** Stored runs and JSON keep the released name of `--duration`. */
export const toShownFlag = (flag: string): string => (flag === "--length" ? "--duration" : flag);

export const toFlagName = (name: string): string =>
  toShownFlag(`--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`);
