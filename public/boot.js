// Applies the learner's settings and starts the app. A page from the device waits for this before its first paint. A
// page from the network does not, and this requests its app only after that paint, so that nothing competes with it.
// Browsers that are too old for the app run this too, so it avoids `?.` and `??`.
{
  const all = (what) => document.querySelectorAll(what);
  const page = document.documentElement.dataset;
  const late = all('[data-late]');
  let remembered;
  try {
    // The suffix of everything that this course stores (`src/device/services/browser/choose-storage-names.ts`). Until it's
    // chosen, the deployment's data is probably this course's, unless another course has adopted it.
    const names = 'quorum.names' + new URL('.', document.currentScript.src).pathname;
    let suffix = localStorage.getItem(`${names}@${page.course}`);
    if (suffix === null) {
      suffix = localStorage.getItem(names) || '';
      const isAdopter = (key) => key.startsWith(`${names}@`) && localStorage.getItem(key) === suffix;
      if (Object.keys(localStorage).some(isAdopter)) suffix += `@${page.course}`;
    }
    const { isReturning, textSize: text, ...look } = JSON.parse(localStorage.getItem('quorum.first' + suffix));
    Object.assign(page, look, text && { text });
    if (isReturning) page.returning = '';
    const paper = { light: '#faf8f3', dark: '#15161a' }[look.theme];
    if (paper) for (const meta of all('[name=theme-color]')) meta.content = paper;
    // What the last visit has drawn for this study day (`src/device/services/browser/remembered-days.ts`). It knows nothing of
    // the answers that still wait in the journal.
    const { app, offset, days } = JSON.parse(localStorage.getItem('quorum.days' + suffix));
    const isBehind = Object.keys(localStorage).some((key) => key.startsWith(`quorum.journal${suffix}.`));
    if (isReturning && !isBehind && app === late[0].href && offset === -new Date().getTimezoneOffset())
      remembered = days[Math.floor((Date.now() / 60000 + offset - 240) / 1440)];
  } catch {}
  const showRemembered = () => {
    if (remembered)
      for (const part of all('[data-remembered]:empty')) part.innerHTML = remembered[part.dataset.remembered];
  };
  // The browser may paint a page before it has parsed all of it.
  const parsing = new MutationObserver(showRemembered);
  if (remembered) parsing.observe(document, { childList: true, subtree: true });
  const say = (words) => {
    const notice = document.createElement('p');
    notice.setAttribute('role', 'alert');
    notice.style.cssText = 'position:relative;z-index:9;margin:0;padding:16px;background:#fbe9e5;color:#000';
    notice.append(words);
    document.body.prepend(notice);
  };
  // Until the app has started, the button that was tapped last waits for it (`src/app/input/early-input.ts`).
  page.keepsTaps = '';
  const beforeStart = (type, listener) => addEventListener(type, (event) => 'started' in page || listener(event));
  beforeStart('click', (event) => {
    for (const control of all('button,[data-remembered] a'))
      if (!control.contains(event.target)) control.removeAttribute('aria-busy');
      else if (!control.href) control.setAttribute('aria-busy', true);
      else if (!(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)) {
        // A new page would begin the start all over again, so the app that is on its way starts at this address.
        event.preventDefault();
        control.setAttribute('aria-busy', true);
        if (control.href !== location.href) history.pushState(null, '', control.href);
      }
  });
  beforeStart('submit', (event) => event.preventDefault());
  // The browser offers to install the app only once (`src/device/services/browser/browser-device.ts`).
  beforeStart('beforeinstallprompt', (event) => {
    event.preventDefault();
    self.earlyInstallOffer = event;
  });
  const request = () => {
    for (const link of all('returning' in page ? '[data-late],[data-daily]' : '[data-late]'))
      if (!link.rel) link.rel = link.dataset.late || link.dataset.daily;
  };
  const start = () => {
    // The two features came with exactly the versions that the sentence names.
    if (!CSS.supports('selector(:has(a))') || !CSS.supports('height', '1dvh')) {
      say('This browser is too old for Quorum, which needs at least Safari or iOS 15.4, Chrome 108 or Firefox 121.');
      // With layers, most of the app still works, so that a learner can at least save a backup.
      if (!self.CSSLayerBlockRule) return;
    }
    request();
    if (late[0])
      // The build puts a test in place of this name (`build/browsers/browsers-plugin.ts`).
      Promise.resolve(self.__NEEDS_FALLBACKS && import('./fallbacks.js'))
        .then(() => import(late[0].href))
        .catch(() => import('./repair.js'))
        .catch(() => say('Quorum can’t start. Your progress is safe. Reload this page once you’re online.'));
  };
  // Files that are on the device do not compete with the page, so they are all read at once.
  const isKept = navigator.serviceWorker && navigator.serviceWorker.controller;
  if (isKept) request();
  const onParsed = () => {
    parsing.disconnect();
    showRemembered();
    if (isKept && !all('[data-remembered] a')[0]) start();
    else requestAnimationFrame(() => setTimeout(start));
  };
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', onParsed);
  else onParsed();
}
