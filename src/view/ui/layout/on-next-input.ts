const INPUT_EVENTS = ['pointerdown', 'click', 'keydown', 'wheel'];

/**
 * Calls `callback` on the learner's next click, tap, key press or wheel scroll. The returned function isn't a plain
 * unsubscribe: it calls `callback` immediately, even if it has already run, and then stops listening.
 */
export function onNextInput(callback: () => void): () => void {
  const finish = (): void => {
    callback();
    for (const eventName of INPUT_EVENTS) removeEventListener(eventName, finish, true);
  };
  for (const eventName of INPUT_EVENTS) addEventListener(eventName, finish, true);
  return finish;
}
