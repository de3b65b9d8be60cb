/** This is a count, because one dialog can open on top of another. */
let lockCount = 0;

/** Stops the learner from scrolling the page until the returned function is called. */
export function lockScrolling(): () => void {
  const root = document.documentElement;
  if (lockCount++ === 0) {
    // Replace the scrollbar with padding, so that the text doesn't rewrap.
    root.style.paddingRight = `${Math.max(0, innerWidth - root.clientWidth)}px`;
    root.style.overflow = 'hidden';
  }
  return () => {
    if (--lockCount > 0) return;
    root.style.paddingRight = '';
    root.style.overflow = '';
  };
}
