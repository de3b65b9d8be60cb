/** One dialog can open above another. */
let locks = 0;

/** Keeps the page from being scrolled by the learner, until the returned function is called. */
export function lockScrolling(): () => void {
  const root = document.documentElement;
  if (locks++ === 0) {
    // Padding takes the scrollbar's place, so that the text doesn't rewrap.
    root.style.paddingRight = `${Math.max(0, innerWidth - root.clientWidth)}px`;
    root.style.overflow = 'hidden';
  }
  return () => {
    if (--locks > 0) return;
    root.style.paddingRight = '';
    root.style.overflow = '';
  };
}
