/**
 * Finds regular expression syntax that the oldest browsers can't parse. It searches the text of the finished site, because
 * a pattern can be assembled from strings in more ways than a walk over the syntax tree could follow.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCompatFeature, findUnsupportedBrowser, type CompatIssue } from './oldest-browsers.ts';

const syntax: Readonly<Record<string, RegExp>> = {
  lookbehind_assertion: /\(\?<[=!]/,
  modifier: /(?<!\\)\(\?(?=[ims-])[ims]*(-[ims]+)?:/,
};

export const REGEX_ADVICE = 'Write the regular expression without it, for example with a capturing group.';

/** Minified code has no useful line numbers, so a finding quotes this many characters to search the sources for. */
const QUOTED_CHARACTERS = 30;

export function checkRegexCompat(siteFolder: string): CompatIssue[] {
  return readdirSync(siteFolder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.js'))
    .flatMap((file) => findingsIn(file.replaceAll('\\', '/'), readFileSync(join(siteFolder, file), 'utf8')));
}

function findingsIn(file: string, code: string): CompatIssue[] {
  return Object.entries(syntax).flatMap(([name, pattern]) => {
    const index = code.search(pattern);
    const browser =
      index < 0
        ? undefined
        : findUnsupportedBrowser(findCompatFeature('javascript', 'regular_expressions', name), 'script');
    if (browser === undefined) return [];
    const feature = `${name} in “${code.slice(index, index + QUOTED_CHARACTERS)}”`;
    return { file, feature, browser, advice: REGEX_ADVICE };
  });
}
