/**
 * Pushes a new history entry with the link's fragment, as following the link would. Setting `location.hash` doesn't
 * work, because happy-dom then copies the previous entry's state, so the screen treats the visit as a return to that
 * entry.
 */
export function pushLinkFragment(link: string): void {
  history.pushState(null, '', location.pathname + new URL(link, location.href).hash);
}
