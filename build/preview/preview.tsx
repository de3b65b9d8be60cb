/**
 * The `/dev/` page of `npm run dev`. It lists every question, case, card, step, figure and puzzle by ID, and
 * `/dev/<id>` shows one of them in each state that matters to its author. This page only exists on the dev server.
 */
import '#app/styles.ts';
import { contentFiles } from 'virtual:content';
import { render } from 'preact';
import { useState } from 'preact/hooks';
import { createPrerenderServices } from '#app/services/prerender-services.ts';
import { createHttpContentService } from '#device/services/content/http-content.ts';
import { ServicesContext } from '#device/services/services.ts';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { CONTENT_CHANGED } from '../dev/content-changed.ts';
import { previewKinds, listPreviews, type ContentPreview } from './list-previews.tsx';
import styles from './preview.module.css';

// Several questions share one page, so a keyboard shortcut would answer all of them.
shortcutsEnabled.value = false;

const previewBase = `${import.meta.env.BASE_URL}dev/`;

function PreviewPage({ previews, id }: { readonly previews: readonly ContentPreview[]; readonly id: string }) {
  const [query, setQuery] = useState('');
  const selectedPreview = previews.find((preview) => preview.id === id);
  const matches = previews.filter((preview) => preview.id.includes(query.trim().toLowerCase()));
  return (
    <main class={styles.page}>
      <FilterField
        label="Find an id"
        value={query}
        onInput={setQuery}
        count={`${matches.length} of ${previews.length}`}
      />
      {selectedPreview && query === '' ? (
        <>
          <p class="quiet">
            <a href={previewBase}>All ids</a> · {selectedPreview.kind} · <code>{selectedPreview.id}</code>
          </p>
          {selectedPreview.states().map(([heading, view]) => (
            <section key={heading} class={styles.state}>
              <h2 class={styles.name}>{heading}</h2>
              {view}
            </section>
          ))}
        </>
      ) : (
        <>
          {id !== '' && !selectedPreview && <p>Nothing has the id {id}.</p>}
          {previewKinds.map((kind) => (
            <section key={kind}>
              <h2>{kind}</h2>
              <ul class={styles.ids}>
                {matches
                  .filter((preview) => preview.kind === kind)
                  .map((preview) => (
                    <li key={preview.id}>
                      <a href={previewBase + preview.id}>{preview.id}</a>
                    </li>
                  ))}
              </ul>
            </section>
          ))}
        </>
      )}
    </main>
  );
}

const requestedId = decodeURIComponent(location.pathname.slice(previewBase.length)).replace(/\/$/, '');
document.title = `${requestedId || 'All ids'} · Quorum`;
let latestVersion = 0;

/** Reloads the content and remounts every preview, unless a later save has superseded this call in the meantime. */
async function renderPreviewPage(): Promise<void> {
  const version = ++latestVersion;
  const content = createHttpContentService({
    files: contentFiles,
    base: import.meta.env.BASE_URL,
    fetch: (url) => fetch(url),
  });
  // These services don't persist anything, so an author's answers never reach the log of the app on the same origin.
  const { services } = createPrerenderServices(content);
  const [previews, { sources }] = await Promise.all([listPreviews(services, requestedId), content.front()]);
  if (version !== latestVersion) return;
  render(
    <ServicesContext.Provider key={version} value={services}>
      <ReferencesProvider sources={sources}>
        <PreviewPage previews={previews} id={requestedId} />
      </ReferencesProvider>
    </ServicesContext.Provider>,
    document.getElementById('app') ?? document.body,
  );
}

// Reloading every module would take seconds, so this page shows saved changes without a page reload.
addEventListener(CONTENT_CHANGED, (event) => {
  event.preventDefault();
  void renderPreviewPage();
});
await renderPreviewPage();
