const INPUTS = ['pointerdown', 'click', 'keydown', 'wheel'];

/** Calls `end` as soon as the learner does something. Returns a function that ends at once. */
export function onNextInput(end: () => void): () => void {
  const stop = (): void => {
    end();
    for (const input of INPUTS) removeEventListener(input, stop, true);
  };
  for (const input of INPUTS) addEventListener(input, stop, true);
  return stop;
}
