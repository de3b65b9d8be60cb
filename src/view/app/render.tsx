/** Gives the build the path of every page, and each page as HTML without anything personal. */
import { formatDocumentTitle } from '#view/features/page/screen.ts';
import './styles.ts';
import { renderToStringAsync } from 'preact-render-to-string';
import { outagePath } from '#study/progress/course/outages.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { App } from './app.tsx';
import { openPage } from './page.ts';
import { createPrerenderServices } from './prerender-services.ts';
import { routes } from './routes.ts';

export interface RenderedPage {
  readonly html: string;
  readonly title: string;
  readonly description: string | undefined;
  /** The source files whose chunks the page needs. */
  readonly chunks: readonly string[];
  /** What a returning learner needs next, beyond the page itself. */
  readonly returning: {
    readonly chunks: readonly string[];
    /** The source files whose HTML `public/boot.js` may put into the page, which therefore needs their styles. */
    readonly remembered: readonly string[];
    /** The source files that have a small stylesheet of their own, so that they need not wait for the whole one. */
    readonly styled?: readonly string[];
    readonly read: (content: ContentService) => Promise<unknown>;
  };
}

/** Every path that has a page of its own, with its trailing slash. */
export async function pagePaths(content: ContentService): Promise<string[]> {
  const { modules, questions } = await content.track();
  const [{ concepts }, { puzzles }, { records, removed }, { pages }, { drills, incidents }, { designs }] =
    await Promise.all([
      content.concepts(),
      content.puzzles(),
      content.records(),
      content.reference(),
      content.deck(),
      content.designs(),
    ]);
  return [
    // A name that is optional may be left out of the address.
    ...routes
      .map(({ path }) => path.replace(/:\w+\?\/$/, ''))
      .filter((path) => !path.includes(':') && (questions > 0 || !path.startsWith('/questions/'))),
    ...modules.map(({ id }) => `/learn/${id}/`),
    ...modules.filter(({ status }) => status === 'complete').map(({ id }) => `/revise/${id}/`),
    ...modules.filter(({ items }) => items > 0).map(({ id }) => `/check/${id}/`),
    ...modules.flatMap(({ id, sections, deeper }) =>
      [...sections, ...deeper].flatMap((section) => [
        `/learn/${id}/${section.id}/`,
        `/learn/${id}/${section.id}/summary/`,
      ]),
    ),
    ...drills.map(({ id }) => `/practise/drills/${id}/`),
    ...puzzles.map(({ id }) => `/puzzles/${id}/`),
    ...concepts.map(({ id }) => `/concepts/${id}/`),
    ...[...records, ...removed].map(({ id }) => `/learn/records/${id}/`),
    ...designs.flatMap(({ id }) => [`/design/${id}/`, `/design/${id}/run/`]),
    ...incidents.map(outagePath),
    ...designs.flatMap(({ outages = [] }) => outages.map(({ id }) => `/design/incidents/${id}/`)),
    ...pages.map(({ protocol }) => `/reference/${protocol}/`),
  ];
}

export async function render(path: string, content: ContentService): Promise<RenderedPage> {
  const { services, navigation } = createPrerenderServices(content);
  const first = await openPage(path, content);
  if (first.screen === null) throw new Error(`${path} has no page: ${first.title}`);
  const source = sourceOf(first.screen);
  const html = await renderToStringAsync(<App services={services} navigation={navigation} first={first} />);
  return {
    html,
    title: path === '/' ? `Quorum: ${(await content.track()).subject}, offline` : formatDocumentTitle(first.title),
    description: first.description,
    // A review can show nothing before it has its cards, so load the code of the store together with the page.
    chunks: path === '/review/' ? [source, store] : [source],
    returning: path === '/' ? dailyPath : { chunks: [store], remembered: [], read: () => Promise.resolve() },
  };
}

const store = 'src/view/app/open-progress.ts';

/** Everything on the way from Today to the first card. */
const dailyPath: RenderedPage['returning'] = {
  chunks: [store, 'src/view/screens/today/returning.tsx', 'src/view/screens/review/review-screen.tsx'],
  remembered: ['src/view/screens/today/returning.tsx'],
  styled: [
    'src/main.tsx',
    'src/view/screens/today/today-screen.tsx',
    'src/view/screens/today/returning.tsx',
    'src/view/screens/review/review-screen.tsx',
  ],
  read: (content) => Promise.all([content.deck(), content.puzzles()]),
};

const screenFiles = import.meta.glob<object>('/src/view/screens/*/*-screen.tsx', { eager: true });

/** The file that exports the screen, from which the build finds its chunk. */
function sourceOf(screen: Screen<unknown>): string {
  const found = Object.entries(screenFiles).find(([, exported]) => Object.values(exported).includes(screen));
  if (found === undefined) throw new Error('every screen must be exported by a file src/view/screens/*/*-screen.tsx');
  return found[0].slice(1);
}
