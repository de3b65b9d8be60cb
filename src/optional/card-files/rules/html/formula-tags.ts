/** Finds the formulas in a field's HTML, in all the notations that Anki supports. */
import { buildFormulaTag, latexToHtml, stripLatexComments } from './latex-html.ts';

/**
 * Matches `\(…\)`, `\[…\]`, `[$]…[/$]`, `[$$]…[/$$]` and `[latex]…[/latex]`. The first group matches tags and code,
 * only to skip them.
 *
 * A match stops at the next opening delimiter, so that an unclosed formula doesn't make matching slow. It's also
 * limited to a card's maximum length, because millions of repetitions overflow the regex engine's stack.
 */
const FORMULA_PATTERN =
  /(<(pre|code|script|style)\b[^]*?(?:<\/\2>|$)|<[a-z][^<>]*>|\\\\)|\\\(((?:[^\\]|\\[^()]){0,40000})\\\)|\\\[((?:[^\\]|\\[^[\]]){0,40000})\\\]|\[(\$\$?|latex)\]((?:[^[]|\[(?!\/?(?:\$\$?|latex)\])){0,40000})\[\/\5\]/gi;

/** Wraps every formula in the element that Anki's editor uses, because a formula can span several lines of HTML. */
export const convertFormulasToTags = (html: string): string =>
  /\\[([]|\[(?:\$|latex)/i.test(html)
    ? html.replaceAll(FORMULA_PATTERN, (match, ...groups: (string | undefined)[]) => {
        const [skippedMarkup, , inlineTex, displayTex, legacyTagName, legacyTex] = groups;
        if (skippedMarkup !== undefined) return match;
        const isLatex = legacyTagName?.toLowerCase() === 'latex';
        // Line-break tags become spaces. Other tags become empty comments, which still break up cloze syntax.
        const formula = (isLatex ? stripLatexComments(legacyTex ?? '') : (inlineTex ?? displayTex ?? legacyTex ?? ''))
          .replaceAll(/<\/?(?:br|div|p)\b[^<>]*>/gi, ' ')
          .replaceAll(/<\/?[a-z]+(?: [a-z-]+=[^<>]*)?>/gi, '<!-- -->');
        if (isLatex) return latexToHtml(formula);
        return buildFormulaTag(formula, inlineTex === undefined && legacyTagName !== '$');
      })
    : html;
