/** Keeps the earlier names of renamed fields working, in objects that programs write or receive. */

const releasedNames = {
  appliesTo: "concerns",
  bug: "mistake",
  check: "judge",
  projection: "shows",
  skipIfNothingChecked: "onOccasion",
} as const;

type StandardName = keyof typeof releasedNames;
type ReleasedName<Name> = (typeof releasedNames)[Name & StandardName];
type Fields = Readonly<Record<PropertyKey, unknown>>;

const original = Symbol.for("quorate.original");

/** Returns a copy that also has each renamed field under its earlier name. */
export function addReleasedFields<Value extends object>(
  value: Value,
): Value & { readonly [Name in keyof Value as ReleasedName<Name>]: Value[Name] } {
  const aliases = Object.entries(releasedNames).flatMap(([name, released]) =>
    name in value ? [[released, (value as Fields)[name]]] : [],
  );
  return { ...value, ...Object.fromEntries(aliases), [original]: value };
}

/** Reads a field under either name. If a spread replaced one of the two, that one applies. */
export function readField<Value extends object, Name extends StandardName>(
  value: Value,
  name: Name,
): Value[ReleasedName<Name> & keyof Value] {
  const fields = value as Fields;
  const released = fields[releasedNames[name]];
  const isReplaced = released !== (fields[original] as Fields | undefined)?.[name];
  return (isReplaced ? released : fields[name]) as never;
}
