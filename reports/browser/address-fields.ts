/** Keeps the values of form fields in the page's address. */

import { hasOwnView, onAddressChange, parseAddress, updateAddress } from "./address.ts";

/** A text box, a list, or the buttons of a radio group. */
type Field = readonly (HTMLInputElement | HTMLSelectElement)[];

const isRadio = (control: Field[number]): control is HTMLInputElement => control.type === "radio";

const getValue = (field: Field): string | undefined =>
  field.find((control) => !isRadio(control) || control.checked)?.value;

function getDefault(field: Field): string | undefined {
  const [first] = field;
  if (first instanceof HTMLSelectElement) return first.options[0]?.value;
  return first && isRadio(first) ? first.value : "";
}

function setValue(field: Field, value: string | undefined): void {
  for (const control of field)
    if (isRadio(control)) control.checked = control.value === value;
    else control.value = value ?? "";
}

/**
 * Sets the fields from the address now, and again when the address changes.
 *
 * @param fields by their keys in the address
 * @param show is called after the reader or a later address has changed a field
 */
export function keepFields(fields: Readonly<Record<string, Field>>, show: () => void): void {
  const entries = Object.entries(fields);
  const listValues = () => JSON.stringify(entries.map(([, field]) => getValue(field)));
  function restore(): void {
    const { values } = parseAddress();
    for (const [key, field] of entries) {
      setValue(field, values.get(key) ?? undefined);
      // The address has no value, or one that the field does not offer.
      if (getValue(field) !== values.get(key)) setValue(field, getDefault(field));
    }
  }
  for (const [key, field] of entries)
    for (const control of field)
      control.addEventListener("input", () => {
        const value = getValue(field);
        const anchor = control.closest(".panel, section[id]")?.id;
        if (hasOwnView())
          updateAddress({ [key]: value === getDefault(field) ? undefined : value }, { anchor });
        show();
      });
  if (!hasOwnView()) return;
  restore();
  onAddressChange(() => {
    const previous = listValues();
    restore();
    if (listValues() !== previous) show();
  });
}
