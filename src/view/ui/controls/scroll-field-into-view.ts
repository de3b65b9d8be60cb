/**
 * The `onFocus` handler for a text field on a screen with a `Footer`. The browser only scrolls the caret into view, so
 * the footer could still cover the rest of the field.
 */
export function scrollFieldIntoView({ currentTarget }: { readonly currentTarget: Element }): void {
  currentTarget.scrollIntoView({ block: 'nearest' });
}
