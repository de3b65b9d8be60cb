import { buildContentSecurityPolicy } from './content-security-policy.ts';
import type { Stylesheet } from './critical-css.ts';

export interface PageHtmlOptions {
  readonly title: string;
  readonly description: string;
  /** URLs of the scripts and the content that the page needs, so that the browser can fetch them all at once. */
  readonly modules: readonly string[];
  readonly data: readonly string[];
  /** What is requested together with them if the learner has studied on this device before. */
  readonly returning?: Pick<PageHtmlOptions, 'modules' | 'data'> & { readonly stylesheet?: string };
  /** The page's path and its HTML. `null` for the shell, an empty page that can stand in for any address. */
  readonly body: { readonly path: string; readonly html: string; readonly addedClasses?: readonly string[] } | null;
}

const escapeHtml = (text: string) =>
  text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;').replace(/"/g, '&quot;');

/** Replaces the only match of `pattern`. Throws if there is not exactly one, because then the template has changed. */
function replaceOnce(html: string, pattern: RegExp, replacement: string): string {
  const found = html.match(new RegExp(pattern, 'g'))?.length ?? 0;
  if (found !== 1) throw new Error(`index.html has ${pattern} ${found} times, and needs it once`);
  return html.replace(pattern, () => replacement);
}

/** What all pages have in common. */
export interface PageTemplate {
  readonly template: string;
  readonly stylesheet: Stylesheet;
  /** The URL of the whole stylesheet. */
  readonly stylesheetUrl: string;
}

/** Turns the `index.html` that Vite wrote into the frame of every page. */
export function createPageTemplate(
  template: string,
  stylesheet: Stylesheet,
  stylesheetUrl: string,
  headLinks: readonly string[],
): PageTemplate {
  if (/<\/style/i.test(stylesheet.fullText)) throw new Error('the stylesheet holds </style');
  if (/url\((?!["']?(data:|#))/i.test(stylesheet.fullText)) {
    throw new Error('the stylesheet names a file by url(): it would be looked for beside each page');
  }
  const html = replaceOnce(template, /<link rel="stylesheet"[^>]*>/, '')
    .replace(/\n\s*/g, '\n')
    .trim();
  return {
    template: replaceOnce(startedLate(html), /<\/head>/, [...headLinks, '</head>'].join('\n')),
    stylesheet,
    stylesheetUrl,
  };
}

/** Lets `boot.js` start the app after the page is painted, so that nothing competes with the page on a slow network. */
function startedLate(html: string): string {
  const script = /<script type="module" crossorigin src="([^"]+)"><\/script>\n/g;
  // Vite lists the start script after its imports, and `boot.js` expects it first.
  const links = [...html.matchAll(script)].map(([, url = '']) => `${lateLink('modulepreload', url)}\n`).toReversed();
  return replaceOnce(html, new RegExp(`(?:${script.source})+`), links.join(''));
}

const lateLink = (kind: 'modulepreload' | 'stylesheet' | 'preload" as="fetch', url: string, when = 'late'): string =>
  `<link data-${when}="${kind}" crossorigin href="${url}">`;

/** A page with a small stylesheet for returning learners leaves the whole one to the app (`ui/styles/stylesheets.ts`). */
function stylesheetLinks(whole: string, small: string | undefined): readonly string[] {
  if (small === undefined) return [lateLink('stylesheet', whole)];
  return [lateLink('stylesheet', small, 'daily'), lateLink('stylesheet', whole, 'on-demand')];
}

/** A step's question rests on its controls, so it would jump if it were painted before they have been parsed. */
const WAIT_FOR_MAIN = '<link rel="expect" href="#main" blocking="render">';

const BOOT_SCRIPT = /<script src="[^"]*boot\.js"><\/script>/;

/**
 * One page of the site. The content security policy comes first, so that it covers everything after it. The page
 * contains the part of the stylesheet that it needs, and loads the whole stylesheet after the first paint.
 */
export function buildPageHtml(
  framed: PageTemplate,
  { title, description, modules, data, returning, body }: PageHtmlOptions,
): string {
  const { template, stylesheet, stylesheetUrl } = framed;
  const style = stylesheet.extractCritical(body?.html ?? '', body?.addedClasses);
  const named = [
    `<title>${escapeHtml(title)}</title>`,
    `<meta name="description" content="${escapeHtml(description)}">`,
  ];
  // The whole stylesheet comes after the inline part, so that its order decides when both contain the same rule.
  const head = [
    ...modules.map((url) => lateLink('modulepreload', url)),
    ...data.map((url) => lateLink('preload" as="fetch', url)),
    ...(body?.html.includes(' data-step=') ? [WAIT_FOR_MAIN] : []),
    `<style>${style}</style>`,
    ...stylesheetLinks(stylesheetUrl, returning?.stylesheet),
    ...(returning?.modules ?? []).map((url) => lateLink('modulepreload', url, 'daily')),
    ...(returning?.data ?? []).map((url) => lateLink('preload" as="fetch', url, 'daily')),
    // The script comes last, so that it finds the links. A page from the network is painted without waiting for it, and
    // the service worker makes its own copies wait (`src/device/service-worker/page-version.ts`).
    (BOOT_SCRIPT.exec(template)?.[0] ?? '').replace('<script', body === null ? '<script' : '<script async'),
    '</head>',
  ];
  const policy = `<meta http-equiv="Content-Security-Policy" content="${buildContentSecurityPolicy(style)}">`;
  const titled = replaceOnce(replaceOnce(template, BOOT_SCRIPT, ''), /<title>.*?<\/title>/, named.join('\n'));
  const html = replaceOnce(replaceOnce(titled, /<head>/, `<head>\n${policy}`), /<\/head>/, head.join('\n'));
  if (body === null) return html;
  refuseWhatThePolicyRefuses(body.path, body.html);
  return replaceOnce(
    body.path === '/' ? preloaded(html) : html,
    /<div id="app"><\/div>/,
    `<div id="app" data-path="${escapeHtml(body.path)}">${body.html}</div>`,
  );
}

/**
 * The first question is small enough to be painted long before its app arrives, so its page asks for the app at once.
 * Waiting for `boot.js` would add a round trip.
 */
const preloaded = (html: string): string => html.replaceAll(/<link data-late="(\w*preload)"/g, '$& rel="$1"');

/** On a learner's device, the policy would silently drop these. Here they stop the build, so that we notice. */
function refuseWhatThePolicyRefuses(path: string, html: string): void {
  for (const [what, pattern] of [
    ['a style attribute', /<[a-z][^<>]*\sstyle=[^<>]*>/i],
    ['a style element', /<style\b[^>]*>/i],
    ['a script', /<script\b[^>]*>/i],
    ['an inline handler', /<[a-z][^<>]*\son[a-z]+=[^<>]*>/i],
  ] as const) {
    const found = pattern.exec(html);
    if (found) throw new Error(`${path} holds ${what}, which the content security policy refuses: ${found[0]}`);
  }
}
