// Applies the learner's settings and starts the app. A page from the device waits for this before its first paint. A
// page from the network does not, and this requests its app only after that paint, so that nothing competes with it.
// Browsers that are too old for the app run this too, so it avoids `?.` and `??`.
{
  /** @type {(selector: string) => NodeListOf<HTMLElement & { href?: string, rel?: string }>} */
  const queryAll = (selector) => document.querySelectorAll(selector);
  const rootData = document.documentElement.dataset;
  /** @type {HTMLLinkElement | null} */
  const entryLink = document.querySelector('[data-late]');
  /** @type {Record<string, string> | undefined} */
  let rememberedHtml;
  try {
    // A missing value throws when it's destructured, which skips the rest.
    const readJson = (/** @type {string} */ key) => JSON.parse(localStorage.getItem(key) || 'null');
    // The suffix of everything that this course stores (`src/device/services/browser/choose-storage-names.ts`). Until it's
    // chosen, the deployment's data is probably this course's, unless another course has adopted it.
    const script = /** @type {HTMLScriptElement} */ (document.currentScript);
    const namesKey = 'quorum.names' + new URL('.', script.src).pathname;
    let suffix = localStorage.getItem(`${namesKey}@${rootData.course}`);
    if (suffix === null) {
      suffix = localStorage.getItem(namesKey) || '';
      const isAdopted = Object.keys(localStorage).some(
        (key) => key.startsWith(`${namesKey}@`) && localStorage.getItem(key) === suffix,
      );
      if (isAdopted) suffix += `@${rootData.course}`;
    }
    const { isReturning, textSize: text, ...appearance } = readJson('quorum.first' + suffix);
    Object.assign(rootData, appearance, text && { text });
    if (isReturning) rootData.returning = '';
    /** @type {Record<string, string>} */
    const themeColours = { light: '#faf8f3', dark: '#15161a' };
    const themeColour = themeColours[appearance.theme];
    if (themeColour) for (const meta of queryAll('[name=theme-color]')) meta.setAttribute('content', themeColour);
    // What the last visit rendered for this study day (`src/device/services/browser/remembered-days.ts`). It doesn't
    // include the answers that are still in the journal.
    const { app, offset, days } = readJson('quorum.days' + suffix);
    const hasJournal = Object.keys(localStorage).some((key) => key.startsWith(`quorum.journal${suffix}.`));
    if (
      isReturning &&
      !hasJournal &&
      entryLink &&
      app === entryLink.href &&
      offset === -new Date().getTimezoneOffset()
    ) {
      rememberedHtml = days[Math.floor((Date.now() / 60000 + offset - 240) / 1440)];
    }
  } catch {}
  const showRememberedHtml = () => {
    if (!rememberedHtml) return;
    for (const part of queryAll('[data-remembered]:empty')) {
      part.innerHTML = rememberedHtml[part.dataset.remembered || ''] || '';
    }
  };
  // The browser may paint a page before it has parsed all of it.
  const parseObserver = new MutationObserver(showRememberedHtml);
  if (rememberedHtml) parseObserver.observe(document, { childList: true, subtree: true });
  const showNotice = (/** @type {string} */ message) => {
    const notice = document.createElement('p');
    notice.setAttribute('role', 'alert');
    notice.style.cssText = 'position:relative;z-index:9;margin:0;padding:16px;background:#fbe9e5;color:#000';
    notice.append(message);
    document.body.prepend(notice);
  };
  // Until the app has started, the button that was tapped last waits for it (`src/app/input/early-input.ts`).
  rootData.keepsTaps = '';
  /** @type {(type: string, listener: (event: Event) => void) => void} */
  const listenUntilStart = (type, listener) =>
    addEventListener(type, (event) => 'started' in rootData || listener(event));
  listenUntilStart('click', (event) => {
    const { ctrlKey, metaKey, shiftKey, altKey } = /** @type {MouseEvent} */ (event);
    for (const control of queryAll('button,[data-remembered] a')) {
      if (!control.contains(/** @type {Node} */ (event.target))) control.removeAttribute('aria-busy');
      else if (!control.href) control.setAttribute('aria-busy', 'true');
      else if (!(ctrlKey || metaKey || shiftKey || altKey)) {
        // A new page would begin the start all over again, so the app that is on its way starts at this address.
        event.preventDefault();
        control.setAttribute('aria-busy', 'true');
        if (control.href !== location.href) history.pushState(null, '', control.href);
      }
    }
  });
  listenUntilStart('submit', (event) => event.preventDefault());
  // The browser offers to install the app only once (`src/device/services/browser/browser-device.ts`).
  listenUntilStart('beforeinstallprompt', (event) => {
    event.preventDefault();
    Object.assign(self, { earlyInstallOffer: event });
  });
  const activateLinks = () => {
    for (const link of queryAll('returning' in rootData ? '[data-late],[data-daily]' : '[data-late]')) {
      if (!link.rel) link.rel = link.dataset.late || link.dataset.daily || '';
    }
  };
  const start = () => {
    // The two features came with exactly the versions that the sentence names.
    if (!CSS.supports('selector(:has(a))') || !CSS.supports('height', '1dvh')) {
      showNotice(
        'This browser is too old for Quorum, which needs at least Safari or iOS 15.4, Chrome 108 or Firefox 121.',
      );
      return;
    }
    activateLinks();
    if (!entryLink) return;
    // The build puts a test in place of the flag (`build/browsers/browsers-plugin.ts`).
    // @ts-expect-error -- neither the flag nor the file exists before the build
    Promise.resolve(self.__NEEDS_FALLBACKS && import('./fallbacks.js'))
      .then(() => import(entryLink.href))
      .catch(() => import('./repair.js'))
      .catch(() => showNotice('Quorum can’t start. Your progress is safe. Reload this page once you’re online.'));
  };
  // Cached files don't compete with the page, so they are all read at once.
  const isCached = navigator.serviceWorker && navigator.serviceWorker.controller;
  if (isCached) activateLinks();
  const onParsed = () => {
    parseObserver.disconnect();
    showRememberedHtml();
    if (isCached && !queryAll('[data-remembered] a')[0]) start();
    else requestAnimationFrame(() => setTimeout(start));
  };
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', onParsed);
  else onParsed();
}
