/**
 * Some sections of a page move, or are only rendered at certain widths, so a resize can recreate their `<details>`
 * elements. This module reopens the ones that were open.
 */

/** The titles of the `<details>` elements that were open when they were last seen, and the path of their page. */
let openDetails = { path: '', titles: new Set<string>() };

const getSummaryText = (details: Element): string => details.firstElementChild?.textContent ?? '';

/**
 * Call this before the page re-renders for a new width. It reopens recreated `<details>` elements until the returned
 * function is called.
 */
export function preserveOpenDetails(): () => void {
  if (openDetails.path !== location.pathname) openDetails = { path: location.pathname, titles: new Set() };
  const { titles } = openDetails;
  const existingDetails = new Set(document.querySelectorAll('details'));
  // Forget the titles on this layout and add the open ones back. Titles that only another layout has are kept.
  for (const details of existingDetails) titles.delete(getSummaryText(details));
  for (const details of existingDetails) if (details.open) titles.add(getSummaryText(details));
  const observer = new MutationObserver(() => {
    for (const details of document.querySelectorAll('details')) {
      if (!existingDetails.has(details) && titles.has(getSummaryText(details))) details.open = true;
    }
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return () => observer.disconnect();
}
