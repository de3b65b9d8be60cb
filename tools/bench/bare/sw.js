addEventListener('install', (event) =>
  /** @type {ExtendableEvent} */ (event).waitUntil(caches.open('bare').then((cache) => cache.add('./'))),
);
addEventListener('fetch', (event) =>
  /** @type {FetchEvent} */ (event).respondWith(/** @type {Promise<Response>} */ (caches.match('./'))),
);
