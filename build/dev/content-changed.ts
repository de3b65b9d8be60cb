/**
 * Under `npm run dev`, this event is dispatched on `window` when `contentFiles` has new hashes. The page then reloads,
 * unless a listener calls `preventDefault` because it displays the new content itself.
 */
export const CONTENT_CHANGED = 'quorum:content-changed';

/** The dev server appends this code to the `virtual:content` module. */
export const hotUpdateListenerCode = `
import.meta.hot?.on('${CONTENT_CHANGED}', (hashes) => {
  for (const name of Object.keys(contentFiles)) delete contentFiles[name];
  Object.assign(contentFiles, hashes);
  if (dispatchEvent(new Event('${CONTENT_CHANGED}', { cancelable: true }))) location.reload();
  else document.querySelector('vite-error-overlay')?.close();
});`;
