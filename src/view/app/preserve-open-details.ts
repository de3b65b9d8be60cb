/** Some parts of a page are only rendered at certain widths, or move, and their folds would come back closed. */

/** The titles of the folds that were open when they were last seen, on the page with this path. */
let remembered = { path: '', titles: new Set<string>() };

const titleOf = (fold: Element): string => fold.firstElementChild?.textContent ?? '';

/** Call this before the page is rendered for a new width. It reopens such folds until the returned function is called. */
export function preserveOpenDetails(): () => void {
  if (remembered.path !== location.pathname) remembered = { path: location.pathname, titles: new Set() };
  const { titles } = remembered;
  const existing = new Set(document.querySelectorAll('details'));
  for (const fold of existing) titles.delete(titleOf(fold));
  for (const fold of existing) if (fold.open) titles.add(titleOf(fold));
  const observer = new MutationObserver(() => {
    for (const fold of document.querySelectorAll('details')) {
      if (!existing.has(fold) && titles.has(titleOf(fold))) fold.open = true;
    }
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return () => observer.disconnect();
}
