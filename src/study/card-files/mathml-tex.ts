/** Writes MathML as TeX, because its words alone say something else: the fraction a over b would become "ab". */
import { findElementsByTag, type HtmlElement, type HtmlNode, getTextContent } from './html-tree.ts';

export function mathMlToTex(math: HtmlElement): string {
  const source = findElementsByTag([math], /^annotation$/).find(({ attributes }) =>
    attributes['encoding']?.includes('tex'),
  );
  // Two closing braces in a row would end a gap.
  return (source ? getTextContent(source) : (math.attributes['alttext'] ?? texOf(math))).replaceAll(
    /\}(?=\}|$)/g,
    '} ',
  );
}

/** Each number stands for a child. */
const forms: ReadonlyMap<string, string> = new Map(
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

const enclosures: ReadonlyMap<string, string> = new Map(
  Object.entries({
    top: 'overline',
    bottom: 'underline',
    radical: 'sqrt',
    updiagonalstrike: 'cancel',
    downdiagonalstrike: 'bcancel',
    horizontalstrike: 'sout',
  }),
);

const escaped = (text: string): string =>
  text.replaceAll(/[\\{}%$#&_]/g, (sign) => (sign === '\\' ? '\\backslash ' : `\\${sign}`));

function texOf(node: HtmlNode): string {
  if (typeof node === 'string') return escaped(node);
  const { name, attributes, children } = node;
  if (name.startsWith('annotation')) return '';
  if (name === 'mtext' || name === 'ms') return `\\text{${escaped(getTextContent(node))}}`;
  if (name === 'mi' && /^\p{L}{2}/u.test(getTextContent(node))) return `\\mathrm{${escaped(getTextContent(node))}}`;
  const parts = children.filter((child) => typeof child !== 'string' || child.trim() !== '').map(texOf);
  const form = forms.get(name);
  if (form) return form.replaceAll(/\d/g, (at) => parts[Number(at)] ?? '');
  if (name === 'msqrt') return `\\sqrt{${parts.join(' ')}}`;
  if (name === 'menclose') return `\\${enclosures.get(attributes['notation'] ?? '') ?? 'boxed'}{${parts.join(' ')}}`;
  if (name === 'mtable') return `\\begin{matrix}${parts.join(' \\\\ ')}\\end{matrix}`;
  if (name === 'mfenced') {
    return escaped(attributes['open'] ?? '(') + parts.join(',') + escaped(attributes['close'] ?? ')');
  }
  return parts.join(name === 'mtr' ? ' & ' : ' ');
}
