/**
 * Opens a new entry of the history with a link's fragment, as following the link does. Setting `location.hash` would
 * not do, because happy-dom then copies the state of the entry before, so that a screen takes the visit for a return.
 */
export function pushLinkFragment(link: string): void {
  history.pushState(null, '', location.pathname + new URL(link, location.href).hash);
}
