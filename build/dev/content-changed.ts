/**
 * The event on `window` that tells a page of `npm run dev` that `contentFiles` has new hashes. The page is then reloaded,
 * unless a listener prevents that because it shows the new content itself.
 */
export const CONTENT_CHANGED = 'quorum:content-changed';

/** The development server adds this to the module `virtual:content`. */
export const hotUpdateListenerCode = `
import.meta.hot?.on('${CONTENT_CHANGED}', (hashes) => {
  for (const name of Object.keys(contentFiles)) delete contentFiles[name];
  Object.assign(contentFiles, hashes);
  if (dispatchEvent(new Event('${CONTENT_CHANGED}', { cancelable: true }))) location.reload();
  else document.querySelector('vite-error-overlay')?.close();
});`;
