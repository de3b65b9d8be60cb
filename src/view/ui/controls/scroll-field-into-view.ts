/**
 * Handles `onFocus` of a text field on a screen with a `Foot`. The browser itself only scrolls the caret into view, so
 * the foot could still cover the rest of the field.
 */
export function scrollFieldIntoView({ currentTarget }: { readonly currentTarget: Element }): void {
  currentTarget.scrollIntoView({ block: 'nearest' });
}
