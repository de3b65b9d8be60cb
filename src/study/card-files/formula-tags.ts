/** Finds the formulas in the HTML of a field, in each of the ways in which Anki lets people write them. */
import { buildFormulaTag, latexToHtml, stripLatexComments } from './latex-html.ts';

/**
 * Each kind of formula ends at the next sign that would start one, so that one without an end costs no time. None is
 * longer than a card, because millions of repeats overflow the stack of a regular expression.
 */
const FORMULA =
  /(<(pre|code|script|style)\b[^]*?(?:<\/\2>|$)|<[a-z][^<>]*>|\\\\)|\\\(((?:[^\\]|\\[^()]){0,40000})\\\)|\\\[((?:[^\\]|\\[^[\]]){0,40000})\\\]|\[(\$\$?|latex)\]((?:[^[]|\[(?!\/?(?:\$\$?|latex)\])){0,40000})\[\/\5\]/gi;

/** Writes every formula as the element that Anki's editor uses, because a formula may reach over several lines of HTML. */
export const convertFormulasToTags = (html: string): string =>
  /\\[([]|\[(?:\$|latex)/i.test(html)
    ? html.replaceAll(FORMULA, (whole, ...groups: (string | undefined)[]) => {
        const [skipped, , inline, display, sign, legacy] = groups;
        if (skipped !== undefined) return whole;
        const isLatex = sign?.toLowerCase() === 'latex';
        const formula = (isLatex ? stripLatexComments(legacy ?? '') : (inline ?? display ?? legacy ?? ''))
          .replaceAll(/<\/?(?:br|div|p)\b[^<>]*>/gi, ' ')
          .replaceAll(/<\/?[a-z]+(?: [a-z-]+=[^<>]*)?>/gi, '<!-- -->');
        if (isLatex) return latexToHtml(formula);
        return buildFormulaTag(formula, inline === undefined && sign !== '$');
      })
    : html;
