import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Renderer from '#app/render.tsx';
import type { ClientBundle } from '#build/bundle/client-bundle.ts';
import type { DiskContent } from '#build/content/content-from-disk.ts';
import { parseSiteStylesheet } from './critical-css.ts';
import { createPageTemplate, buildPageHtml } from './page-html.ts';
import { describeCourse } from './web-manifest.ts';

export interface PrerenderOptions {
  readonly client: ClientBundle;
  /** The path of the built renderer, which is `src/app/render.tsx` bundled for Node. */
  readonly rendererPath: string;
  readonly content: DiskContent;
  /** The base path that the site is served from, such as `/`. */
  readonly base: string;
  readonly outDir: string;
}

const buildHeadLinks = (base: string) => [
  `<link rel="manifest" href="${base}manifest.webmanifest">`,
  `<link rel="icon" type="image/svg+xml" href="${base}icons/icon.svg">`,
  `<link rel="apple-touch-icon" href="${base}icons/apple-touch-icon.png">`,
];

/** Writes a page for every route, plus the shell that's used for all other URLs. Returns the pages' paths. */
export async function prerender({
  client,
  rendererPath,
  content,
  base,
  outDir,
}: PrerenderOptions): Promise<readonly string[]> {
  // Pages are the same for every learner, so they don't read storage. Newer versions of Node define `localStorage`, and
  // would print a warning when it's accessed.
  Reflect.deleteProperty(globalThis, 'localStorage');
  const { pagePaths, render } = (await import(pathToFileURL(rendererPath).href)) as typeof Renderer;
  const { template, stylesheet } = client;
  const pageTemplate = createPageTemplate(
    template,
    parseSiteStylesheet(stylesheet.text),
    base + stylesheet.file,
    buildHeadLinks(base),
  );
  const writeOutput = (file: string, html: string) => {
    mkdirSync(dirname(join(outDir, file)), { recursive: true });
    writeFileSync(join(outDir, file), html);
  };

  /** Writes a stylesheet with only the rules that these source files need, and returns its URL. */
  const writeDailyStylesheet = (sources: readonly string[]): string => {
    const css = pageTemplate.stylesheet.extractCritical('', sources.flatMap(client.listClassNames));
    const file = `assets/daily-${createHash('sha256').update(css).digest('hex').slice(0, 8)}.css`;
    writeOutput(file, css);
    return base + file;
  };

  const courseDescription = describeCourse(await content.visit().content.track());
  const paths = await pagePaths(content.visit().content);
  // Render one page at a time, because the renderer stores the current URL in a global variable.
  for (const path of paths) {
    const visit = content.visit();
    const { html, title, chunks, returning, ...renderedPage } = await render(path, visit.content);
    const modules = chunks.flatMap(client.listChunkFiles);
    // Take the page's own content URLs first, because `returning.read` adds a returning learner's files to the same
    // visit.
    const data = visit.listReadUrls();
    await returning.read(visit.content);
    const toUrls = (files: Iterable<string>, excludedFiles: readonly string[] = []) =>
      [...new Set(files)].filter((file) => !excludedFiles.includes(file)).map((file) => base + file);
    const pageHtml = buildPageHtml(pageTemplate, {
      title,
      description: renderedPage.description ?? courseDescription,
      scriptUrls: toUrls(modules),
      contentUrls: toUrls(data),
      returning: {
        scriptUrls: toUrls(returning.chunks.flatMap(client.listChunkFiles), modules),
        contentUrls: toUrls(visit.listReadUrls(), data),
        ...(returning.styled && { stylesheet: writeDailyStylesheet(returning.styled) }),
      },
      body: { path, html, addedClasses: returning.remembered.flatMap(client.listClassNames) },
    });
    writeOutput(`${path.slice(1)}index.html`, pageHtml);
  }

  const shell = buildPageHtml(pageTemplate, {
    title: 'Quorum',
    description: courseDescription,
    scriptUrls: [],
    contentUrls: [],
    body: null,
  });
  writeOutput('shell.html', shell);
  writeOutput('404.html', shell);
  return paths;
}
