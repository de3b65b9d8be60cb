import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Renderer from '#view/app/render.tsx';
import type { ClientBundle } from './client-bundle.ts';
import type { DiskContent } from './content-from-disk.ts';
import { parseSiteStylesheet } from './critical-css.ts';
import { createPageTemplate, buildPageHtml } from './page-html.ts';
import { describeCourse } from './web-manifest.ts';

export interface PrerenderOptions {
  readonly client: ClientBundle;
  /** The path of the built renderer. */
  readonly renderer: string;
  readonly content: DiskContent;
  readonly base: string;
  readonly outDir: string;
}

const headLinks = (base: string) => [
  `<link rel="manifest" href="${base}manifest.webmanifest">`,
  `<link rel="icon" type="image/svg+xml" href="${base}icons/icon.svg">`,
  `<link rel="apple-touch-icon" href="${base}icons/apple-touch-icon.png">`,
];

/** Writes a page for every route, and the shell for all other addresses. Returns the paths of the pages. */
export async function prerender({
  client,
  renderer,
  content,
  base,
  outDir,
}: PrerenderOptions): Promise<readonly string[]> {
  // A page is the same for everybody, so it reads no storage. A newer Node has one, and would warn when it is touched.
  Reflect.deleteProperty(globalThis, 'localStorage');
  const { pagePaths, render } = (await import(pathToFileURL(renderer).href)) as typeof Renderer;
  const { template, stylesheet } = client;
  const framed = createPageTemplate(
    template,
    parseSiteStylesheet(stylesheet.text),
    base + stylesheet.file,
    headLinks(base),
  );
  const write = (file: string, html: string) => {
    mkdirSync(dirname(join(outDir, file)), { recursive: true });
    writeFileSync(join(outDir, file), html);
  };

  /** Writes the part of the stylesheet that these source files need, and returns its URL. */
  const writeStylesOf = (sources: readonly string[]): string => {
    const text = framed.stylesheet.extractCritical('', sources.flatMap(client.classesOf));
    const file = `assets/daily-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.css`;
    write(file, text);
    return base + file;
  };

  const description = describeCourse(await content.visit().content.track());
  const paths = await pagePaths(content.visit().content);
  // Render one page at a time, because the renderer keeps the current address in a global variable.
  for (const path of paths) {
    const visit = content.visit();
    const { html, title, chunks, returning, ...own } = await render(path, visit.content);
    const modules = chunks.flatMap(client.chunksOf);
    const data = visit.urls();
    await returning.read(visit.content);
    const urls = (files: Iterable<string>, known: readonly string[] = []) =>
      [...new Set(files)].filter((file) => !known.includes(file)).map((file) => base + file);
    const page = buildPageHtml(framed, {
      title,
      description: own.description ?? description,
      modules: urls(modules),
      data: urls(data),
      returning: {
        modules: urls(returning.chunks.flatMap(client.chunksOf), modules),
        data: urls(visit.urls(), data),
        ...(returning.styled && { stylesheet: writeStylesOf(returning.styled) }),
      },
      body: { path, html, addedClasses: returning.remembered.flatMap(client.classesOf) },
    });
    write(`${path.slice(1)}index.html`, page);
  }

  const shell = buildPageHtml(framed, { title: 'Quorum', description, modules: [], data: [], body: null });
  write('shell.html', shell);
  write('404.html', shell);
  return paths;
}
