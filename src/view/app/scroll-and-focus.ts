/** Sets the scroll position and the keyboard focus after a navigation. */
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { onNextInput } from '#view/ui/layout/on-next-input.ts';

/** Identifies an element on a page that will be rendered again: its name, and its index among those with that name. */
interface Locator {
  readonly name: string;
  readonly index: number;
}

/** Where the learner was on a page. */
export interface PagePosition {
  readonly scrollTop: number;
  /** The folds that were open. */
  readonly openDetails: readonly Locator[];
  readonly control: Locator | null;
}

const CONTROLS = 'main :is(a[href], button)';

/** A control that appears later than this would take the focus from somebody who is already reading. */
const LONGEST_WAIT_MS = 10_000;

const nameOf = (control: Element): string => control.getAttribute('href') ?? control.textContent;
const controlsNamed = (name: string): readonly Element[] =>
  [...document.querySelectorAll(CONTROLS)].filter((control) => nameOf(control) === name);

const foldsOnPage = (): readonly HTMLDetailsElement[] => [...document.querySelectorAll('details')];
/** Leaves out what stands beside a heading, because such a count can load late or change in the meantime. */
const titleOf = ({ firstElementChild: summary }: Element): string =>
  (summary?.querySelector('h2') ?? summary)?.textContent ?? '';
const foldsNamed = (name: string): readonly HTMLDetailsElement[] =>
  foldsOnPage().filter((fold) => titleOf(fold) === name);

export function capturePagePosition(control: Element | null): PagePosition {
  const name = control ? nameOf(control) : '';
  const index = control ? controlsNamed(name).indexOf(control) : -1;
  const folds = foldsOnPage()
    .filter(({ open }) => open)
    .map((fold) => ({ name: titleOf(fold), index: foldsNamed(titleOf(fold)).indexOf(fold) }));
  return { scrollTop: window.scrollY, openDetails: folds, control: index < 0 ? null : { name, index } };
}

/**
 * Whether the new screen, or the learner, has already put the focus on something other than the title. A dialog does not
 * count, because it keeps the focus anyway, and the page behind it still needs its scroll position.
 */
export const isFocusTaken = (focusOnLeaving: Element | null = null): boolean =>
  document.activeElement !== focusOnLeaving &&
  document.activeElement?.matches('main :not(h1, dialog, dialog *)') === true;

const title = (): HTMLElement | null => document.querySelector('main h1');

/** Only recent browsers open a fold by themselves when a link leads into it. */
export const isInClosedDetails = (fragment: string): boolean =>
  Boolean(document.getElementById(fragment)?.parentElement?.closest('details:not([open])'));

/** Shows the element that `fragment` names, or else the top of the page with the focus on its title. */
export function scrollToFragment(fragment: string): void {
  const target = fragment ? document.getElementById(fragment) : null;
  for (const fold of foldsOnPage()) fold.open ||= fold !== target && fold.contains(target);
  moveFocus(target ?? title());
  if (target) target.scrollIntoView({ block: 'start' });
  else window.scrollTo(0, 0);
}

/**
 * Restores the folds and the scroll position, and gives the focus to the control that the learner left from. If that control only
 * appears once the screen has loaded, the title has the focus until then. What loads late also changes the height of the
 * page, so the position is held until the learner does something. Returns a function that stops this.
 */
export function restorePagePosition({ scrollTop, openDetails, control }: PagePosition): () => void {
  const find = () => (control ? (controlsNamed(control.name)[control.index] as HTMLElement | undefined) : undefined);
  /** Returns whether the control took the focus. It can't while it's missing, or hidden as part of a placeholder. */
  const restore = (): boolean => {
    for (const { name, index } of openDetails) foldsNamed(name)[index]?.toggleAttribute('open', true);
    const found = find();
    moveFocus(found);
    window.scrollTo(0, scrollTop);
    return document.activeElement === found;
  };
  let wasFocused = restore();
  // The title has not had the focus, so nothing else tells a listener which page this is.
  if (wasFocused) announce(document.title);
  else moveFocus(title());
  const observer = new MutationObserver(() => {
    const found = find();
    if (wasFocused && !found) return;
    if (wasFocused ? document.activeElement !== found : isFocusTaken()) return stop();
    wasFocused = restore();
  });
  const timer = setTimeout(() => stop(), LONGEST_WAIT_MS);
  const stop = onNextInput(() => {
    observer.disconnect();
    clearTimeout(timer);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return stop;
}
