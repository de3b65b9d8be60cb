/**
 * The page `/dev/` of `npm run dev`. It lists every question, card, step, figure and puzzle by its id, and `/dev/<id>` shows
 * one of them in each state that matters to its author. Only the development server knows this page.
 */
import '#view/app/styles.ts';
import { contentFiles } from 'virtual:content';
import { render } from 'preact';
import { useState } from 'preact/hooks';
import { createPrerenderServices } from '#view/app/prerender-services.ts';
import { createHttpContentService } from '#device/services/content/http-content.ts';
import { ServicesContext } from '#device/services/services.ts';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { CONTENT_CHANGED } from '../dev/content-changed.ts';
import { previewKinds, listPreviews, type ContentPreview } from './list-previews.tsx';
import styles from './preview.module.css';

// Several questions stand on one page, so a key would answer all of them.
shortcutsEnabled.value = false;

const base = `${import.meta.env.BASE_URL}dev/`;

function PreviewPage({ previews, id }: { readonly previews: readonly ContentPreview[]; readonly id: string }) {
  const [typed, setTyped] = useState('');
  const shown = previews.find((preview) => preview.id === id);
  const found = previews.filter((preview) => preview.id.includes(typed.trim().toLowerCase()));
  return (
    <main class={styles.page}>
      <FilterField
        label="Find an id"
        value={typed}
        onInput={setTyped}
        count={`${found.length} of ${previews.length}`}
      />
      {shown && typed === '' ? (
        <>
          <p class="quiet">
            <a href={base}>All ids</a> · {shown.kind} · <code>{shown.id}</code>
          </p>
          {shown.states().map(([state, view]) => (
            <section key={state} class={styles.state}>
              <h2 class={styles.name}>{state}</h2>
              {view}
            </section>
          ))}
        </>
      ) : (
        <>
          {id !== '' && !shown && <p>Nothing has the id {id}.</p>}
          {previewKinds.map((kind) => (
            <section key={kind}>
              <h2>{kind}</h2>
              <ul class={styles.ids}>
                {found
                  .filter((preview) => preview.kind === kind)
                  .map((preview) => (
                    <li key={preview.id}>
                      <a href={base + preview.id}>{preview.id}</a>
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

const id = decodeURIComponent(location.pathname.slice(base.length)).replace(/\/$/, '');
document.title = `${id || 'All ids'} · Quorum`;
let newestVersion = 0;

/** Reads the content afresh, and starts every state anew unless a later save has overtaken this one. */
async function show(): Promise<void> {
  const version = ++newestVersion;
  const content = createHttpContentService({
    files: contentFiles,
    base: import.meta.env.BASE_URL,
    fetch: (url) => fetch(url),
  });
  // These services keep nothing, so an author's answers never reach the log of the app that runs beside this page.
  const { services } = createPrerenderServices(content);
  const [previews, { sources }] = await Promise.all([listPreviews(services, id), content.front()]);
  if (version !== newestVersion) return;
  render(
    <ServicesContext.Provider key={version} value={services}>
      <ReferencesProvider sources={sources}>
        <PreviewPage previews={previews} id={id} />
      </ReferencesProvider>
    </ServicesContext.Provider>,
    document.getElementById('app') ?? document.body,
  );
}

// Loading all modules again would take seconds, so this page shows a saved file without a reload.
addEventListener(CONTENT_CHANGED, (event) => {
  event.preventDefault();
  void show();
});
await show();
