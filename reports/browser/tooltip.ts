/** Shows the page's tooltip near the given position. An empty text hides it. */
export function showTooltip(text: string, x = 0, y = 0): void {
  const tooltip =
    document.getElementById("tip") ??
    document.body.appendChild(
      Object.assign(document.createElement("div"), { id: "tip", role: "status" }),
    );
  tooltip.hidden = text === "";
  tooltip.textContent = text;
  if (text === "") return;
  tooltip.style.left = "0";
  const box = tooltip.getBoundingClientRect();
  tooltip.style.left = `${Math.max(8, Math.min(x + 14, innerWidth - box.width - 8))}px`;
  tooltip.style.top = `${y + 18 + box.height > innerHeight ? y - box.height - 12 : y + 18}px`;
}
