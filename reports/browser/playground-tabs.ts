/** Switches between the playground's tabs, and keeps the selected one in the URL as `tab`. */

import { onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { getById, selectAll } from "./dom.ts";

/** @param onSelect receives the name of the tab that is shown, at first and after each change */
export function enableTabs(onSelect?: (name: string) => void): void {
  const tabs = selectAll("[role=tab][data-tab]");
  function show(selected: HTMLElement): void {
    for (const tab of tabs) {
      tab.setAttribute("aria-selected", String(tab === selected));
      tab.tabIndex = tab === selected ? 0 : -1;
      getById(`panel-${tab.dataset.tab}`).hidden = tab !== selected;
    }
    onSelect?.(selected.dataset.tab!);
  }
  function select(tab: HTMLElement): void {
    updateAddress({ tab: tab === tabs[0] ? undefined : tab.dataset.tab });
    tab.focus();
    show(tab);
  }
  function followUrl(): void {
    const name = parseAddress().values.get("tab");
    show(tabs.find((tab) => tab.dataset.tab === name) ?? tabs[0]!);
  }
  for (const [index, tab] of tabs.entries()) {
    tab.addEventListener("click", () => select(tab));
    tab.addEventListener("keydown", (event) => {
      const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
      if (target === undefined) return;
      event.preventDefault();
      select(tabs.at(target % tabs.length)!);
    });
  }
  onAddressChange(followUrl);
  followUrl();
}
