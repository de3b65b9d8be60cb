/**
 * Finds regular expression syntax that our oldest browsers can't parse. It searches the text of the built site, because
 * a pattern can be assembled from strings in more ways than an AST walk could follow.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCompatFeature, findUnsupportedBrowser, type CompatIssue } from './oldest-browsers.ts';

/**
 * Detects each piece of newer syntax, keyed by its name in MDN's data. A modifier is an inline flag, as in `(?i:a)`.
 */
const syntaxPatterns: Readonly<Record<string, RegExp>> = {
  lookbehind_assertion: /\(\?<[=!]/,
  modifier: /(?<!\\)\(\?(?=[ims-])[ims]*(-[ims]+)?:/,
};

export const REGEX_ADVICE = 'Write the regular expression without it, for example with a capturing group.';

/**
 * Minified code has no useful line numbers, so an issue quotes this many characters that you can search the source for.
 */
const EXCERPT_LENGTH = 30;

/** Checks every `.js` file in the built site, and reports the first use of each unsupported syntax in each file. */
export function checkRegexCompat(siteFolder: string): CompatIssue[] {
  return globSync('**/*.js', { cwd: siteFolder }).flatMap((file) =>
    findRegexIssues(file.replaceAll('\\', '/'), readFileSync(join(siteFolder, file), 'utf8')),
  );
}

function findRegexIssues(file: string, code: string): CompatIssue[] {
  return Object.entries(syntaxPatterns).flatMap(([name, pattern]) => {
    const index = code.search(pattern);
    const browser =
      index < 0
        ? undefined
        : findUnsupportedBrowser(findCompatFeature('javascript', 'regular_expressions', name), 'script');
    if (browser === undefined) return [];
    const feature = `${name} in “${code.slice(index, index + EXCERPT_LENGTH)}”`;
    return { file, feature, browser, advice: REGEX_ADVICE };
  });
}
