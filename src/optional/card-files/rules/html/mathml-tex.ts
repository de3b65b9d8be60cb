/**
 * Converts MathML to TeX, because its text content alone changes the meaning: the fraction a over b would become "ab".
 */
import { findElementsByTag, type HtmlElement, type HtmlNode, getTextContent } from './html-tree.ts';

/** Uses the formula's TeX annotation if it has one, then its `alttext`, and only otherwise converts the elements. */
export function mathMlToTex(math: HtmlElement): string {
  const texAnnotation = findElementsByTag([math], /^annotation$/).find(({ attributes }) =>
    attributes['encoding']?.includes('tex'),
  );
  // Two closing braces in a row would end a cloze, so add a space between them, and after a final one.
  return (texAnnotation ? getTextContent(texAnnotation) : (math.attributes['alttext'] ?? nodeToTex(math))).replaceAll(
    /\}(?=\}|$)/g,
    '} ',
  );
}

/** Each digit is a placeholder for the child at that index. */
const templatesByElement: ReadonlyMap<string, string> = new Map(
  Object.entries({
    mfrac: '\\frac{0}{1}',
    mroot: '\\sqrt[1]{0}',
    msup: '{0}^{1}',
    msub: '{0}_{1}',
    msubsup: '{0}_{1}^{2}',
    mover: '\\overset{1}{0}',
    munder: '\\underset{1}{0}',
    munderover: '\\overset{2}{\\underset{1}{0}}',
  }),
);

/** The TeX command for each `notation` of `<menclose>`. */
const commandsByNotation: ReadonlyMap<string, string> = new Map(
  Object.entries({
    top: 'overline',
    bottom: 'underline',
    radical: 'sqrt',
    updiagonalstrike: 'cancel',
    downdiagonalstrike: 'bcancel',
    horizontalstrike: 'sout',
  }),
);

const escapeTex = (text: string): string =>
  text.replaceAll(/[\\{}%$#&_]/g, (symbol) => (symbol === '\\' ? '\\backslash ' : `\\${symbol}`));

function nodeToTex(node: HtmlNode): string {
  if (typeof node === 'string') return escapeTex(node);
  const { name, attributes, children } = node;
  if (name.startsWith('annotation')) return '';
  if (name === 'mtext' || name === 'ms') return `\\text{${escapeTex(getTextContent(node))}}`;
  // TeX would set a name such as "sin" as a product of italic variables.
  if (name === 'mi' && /^\p{L}{2}/u.test(getTextContent(node))) return `\\mathrm{${escapeTex(getTextContent(node))}}`;
  const childrenTex = children.filter((child) => typeof child !== 'string' || child.trim() !== '').map(nodeToTex);
  const template = templatesByElement.get(name);
  if (template) return template.replaceAll(/\d/g, (childIndex) => childrenTex[Number(childIndex)] ?? '');
  if (name === 'msqrt') return `\\sqrt{${childrenTex.join(' ')}}`;
  if (name === 'menclose') {
    return `\\${commandsByNotation.get(attributes['notation'] ?? '') ?? 'boxed'}{${childrenTex.join(' ')}}`;
  }
  if (name === 'mtable') return `\\begin{matrix}${childrenTex.join(' \\\\ ')}\\end{matrix}`;
  if (name === 'mfenced') {
    return escapeTex(attributes['open'] ?? '(') + childrenTex.join(',') + escapeTex(attributes['close'] ?? ')');
  }
  return childrenTex.join(name === 'mtr' ? ' & ' : ' ');
}
