/** Returns a copy without the fields whose value is undefined. The others keep their order. */
export function omitUndefined<const Fields extends object>(fields: Fields) {
  const defined: Partial<Fields> = {};
  for (const name in fields) if (fields[name] !== undefined) defined[name] = fields[name];
  return defined as { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> };
}
