import { getById } from "./dom.ts";

/** Calls the listener with the files that the user opens in the lab, or drops on it. */
export function onFilesChosen(listener: (files: FileList) => unknown): void {
  const input = getById<HTMLInputElement>("lab-file");
  getById("lab-open").addEventListener("click", () => input.click());
  input.addEventListener("change", () => {
    listener(input.files!);
    input.value = "";
  });
  for (const type of ["dragover", "drop"] as const) {
    addEventListener(type, (event) => {
      if (getById("panel-lab").hidden || !event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      if (type === "drop") listener(event.dataTransfer.files);
    });
  }
}
