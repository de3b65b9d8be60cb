/** Sets the scroll position and the keyboard focus after a navigation. */
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { onNextInput } from '#view/ui/layout/on-next-input.ts';

/**
 * Identifies an element across re-renders, by its name and its index among the elements with that name. The name is a
 * link's `href`, a button's text or a `<details>` element's title.
 */
interface Locator {
  readonly name: string;
  readonly index: number;
}

/** Where the learner was on a page. */
export interface PagePosition {
  readonly scrollTop: number;
  /** The `<details>` elements that were open. */
  readonly openDetails: readonly Locator[];
  /** The link or button that the learner left the page from. */
  readonly control: Locator | null;
}

const CONTROL_SELECTOR = 'main :is(a[href], button)';

/** Stop waiting for the control after this long, so that it can't steal the focus from someone who's reading. */
const MAX_RESTORE_WAIT_MS = 10_000;

const getControlName = (control: Element): string => control.getAttribute('href') ?? control.textContent;
const findControlsByName = (name: string): readonly Element[] =>
  [...document.querySelectorAll(CONTROL_SELECTOR)].filter((control) => getControlName(control) === name);

const listDetails = (): readonly HTMLDetailsElement[] => [...document.querySelectorAll('details')];
/** Ignores any text beside the summary's heading, such as a count, because that can load late or change. */
const getDetailsTitle = ({ firstElementChild: summary }: Element): string =>
  (summary?.querySelector('h2') ?? summary)?.textContent ?? '';
const findDetailsByTitle = (name: string): readonly HTMLDetailsElement[] =>
  listDetails().filter((details) => getDetailsTitle(details) === name);

/** Records the scroll position, the open `<details>` elements and `control`, which the learner is leaving from. */
export function capturePagePosition(control: Element | null): PagePosition {
  const name = control ? getControlName(control) : '';
  const index = control ? findControlsByName(name).indexOf(control) : -1;
  const openDetails = listDetails()
    .filter(({ open }) => open)
    .map((details) => ({
      name: getDetailsTitle(details),
      index: findDetailsByTitle(getDetailsTitle(details)).indexOf(details),
    }));
  return { scrollTop: window.scrollY, openDetails, control: index < 0 ? null : { name, index } };
}

/**
 * Whether the new screen, or the learner, has already moved the focus to something in `<main>` other than the title.
 * `focusOnLeaving` had the focus before the navigation, so it doesn't count. Nor does a dialog, because it keeps the
 * focus anyway, and the page behind it still needs its scroll position set.
 */
export const isFocusTaken = (focusOnLeaving: Element | null = null): boolean =>
  document.activeElement !== focusOnLeaving &&
  document.activeElement?.matches('main :not(h1, dialog, dialog *)') === true;

const findPageTitle = (): HTMLElement | null => document.querySelector('main h1');

/** Whether the fragment's target is in a closed `<details>` element. Only recent browsers open one automatically. */
export const isInClosedDetails = (fragment: string): boolean =>
  Boolean(document.getElementById(fragment)?.parentElement?.closest('details:not([open])'));

/** Scrolls to and focuses the fragment's target. If there isn't one, scrolls to the top and focuses the page title. */
export function scrollToFragment(fragment: string): void {
  const target = fragment ? document.getElementById(fragment) : null;
  // Open every `<details>` element around the target.
  for (const details of listDetails()) details.open ||= details !== target && details.contains(target);
  moveFocus(target ?? findPageTitle());
  if (target) target.scrollIntoView({ block: 'start' });
  else window.scrollTo(0, 0);
}

/**
 * Restores the open `<details>` elements and the scroll position, and focuses the control that the learner left from.
 * If that control only appears once the screen has loaded, the title has the focus until then. Late content also
 * changes the page's height, so the position is reapplied until the learner interacts. Returns a function that stops
 * this.
 */
export function restorePagePosition({ scrollTop, openDetails, control }: PagePosition): () => void {
  const findControl = () =>
    control ? (findControlsByName(control.name)[control.index] as HTMLElement | undefined) : undefined;
  /** Returns whether the control took the focus. It can't while it's missing, or hidden as part of a placeholder. */
  const restore = (): boolean => {
    for (const { name, index } of openDetails) findDetailsByTitle(name)[index]?.toggleAttribute('open', true);
    const element = findControl();
    moveFocus(element);
    window.scrollTo(0, scrollTop);
    return document.activeElement === element;
  };
  let isControlFocused = restore();
  // The title wasn't focused, so announce it, or a screen reader user wouldn't know which page this is.
  if (isControlFocused) announce(document.title);
  else moveFocus(findPageTitle());
  const observer = new MutationObserver(() => {
    const element = findControl();
    // The control was focused, but has been removed for now, so wait for it to come back.
    if (isControlFocused && !element) return;
    // Stop once something else has moved the focus.
    if (isControlFocused ? document.activeElement !== element : isFocusTaken()) return stop();
    isControlFocused = restore();
  });
  const timer = setTimeout(() => stop(), MAX_RESTORE_WAIT_MS);
  const stop = onNextInput(() => {
    observer.disconnect();
    clearTimeout(timer);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return stop;
}
