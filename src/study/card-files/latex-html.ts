/**
 * Anki has LaTeX itself set whatever stands between `[latex]` and `[/latex]`, so that is prose with formulas in it. This
 * writes its lists, emphasis and formulas as HTML, and leaves every other command as it was typed.
 */

/** The element that Anki's editor uses for a formula. `html` is its TeX, as it stands in a field. */
export const buildFormulaTag = (html: string, isBlock: boolean): string =>
  `<anki-mathjax block=${isBlock}>${html.replaceAll(/<(?!!--)/g, '&lt;')}</anki-mathjax>`;

/** A comment ends with its line. After a number, its sign was meant as per cent, even if LaTeX did not take it so. */
export const stripLatexComments = (html: string): string =>
  html.replaceAll(/(\\%|\d ?%)|%(?:(?!<\/?(?:br|div|p)\b|\{\{c\d|\}\}).){0,2000}/gi, '$1');

const TOKEN = new RegExp(
  [
    /\\begin\{(?<math>(?:align|alignat|equation|gather|multline|eqnarray|displaymath)\*?)\}(?<body>[^]*?)(?:\\end\{\k<math>\}|$)/,
    /\$\$(?<display>[^$]+)\$\$|\$(?<inline>[^$]+)\$/,
    /\\\[(?<bracketed>(?:[^\\]|\\[^[\]]){0,40000})\\\]|\\\((?<rounded>(?:[^\\]|\\[^()]){0,40000})\\\)/,
    /\\(?<edge>begin|end)\{(?<list>itemize|enumerate|description|center)\}/,
    /\{\\(?<declared>bf|it|em|tt)\b|\\(?:text)?(?<command>bf|it|emph|tt|underline)\{/,
    /\\(?<escaped>[%$#_]|&amp;)|\\item\b|\\\\|\\newline\b/,
    // The markers of a gap are no groups.
    /\{\{c\d|\\[{}]|[{}]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

const tags: Readonly<Record<string, string>> = {
  itemize: 'ul',
  description: 'ul',
  enumerate: 'ol',
  center: 'div',
  bf: 'b',
  it: 'i',
  em: 'i',
  emph: 'i',
  tt: 'code',
  underline: 'u',
};

export function latexToHtml(latex: string): string {
  // Some people change Anki's preamble so that the whole block is a formula.
  if (
    /[\\^_]/.test(latex) &&
    !/\$|\\[[(]|\\(?:item|bf|text[bi]|emph)|\\begin\{(?:al|eq|ga)|[a-z]{3} [a-z]{3}/.test(latex)
  ) {
    return buildFormulaTag(latex, true);
  }
  /** What each open brace ends with. */
  const endings: string[] = [];
  const pieces: string[] = [];
  let done = 0;
  for (const { 0: whole, groups = {}, index } of latex.matchAll(TOKEN)) {
    pieces.push(latex.slice(done, index), htmlOfToken(whole, groups, endings));
    done = index + whole.length;
  }
  return pieces.join('') + latex.slice(done);
}

function htmlOfToken(whole: string, groups: Partial<Record<string, string>>, endings: string[]): string {
  const { math, body, bracketed, rounded, display = bracketed, inline = rounded } = groups;
  const { edge, list, declared, command = declared, escaped } = groups;
  if (math !== undefined) return buildFormulaTag(math === 'displaymath' ? (body ?? '') : whole, true);
  if (display !== undefined || inline !== undefined)
    return buildFormulaTag(display ?? inline ?? '', inline === undefined);
  if (list !== undefined) return `<${edge === 'end' ? '/' : ''}${tags[list]}>`;
  if (command !== undefined) {
    endings.push(`</${tags[command]}>`);
    return `<${tags[command]}>`;
  }
  if (whole === '}') return endings.pop() ?? whole;
  if (whole.startsWith('{')) endings.push(...(whole === '{' ? ['}'] : ['}', '}']));
  if (whole === '\\item') return '<li>';
  return whole === '\\\\' || whole === '\\newline' ? '<br>' : (escaped ?? whole);
}
