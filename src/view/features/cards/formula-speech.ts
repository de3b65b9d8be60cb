/** Puts a formula into words, because a screen reader skips MathML when it says the sentence that has the focus. */

const names: ReadonlyMap<string, string> = new Map(
  Object.entries({
    plus: '+',
    minus: '-',
    equals: '=',
    times: '* \\times \\cdot',
    over: '/ \\div',
    'less than': '< \\lt',
    'greater than': '> \\gt',
    'at most': '\\le \\leq \\leqslant',
    'at least': '\\ge \\geq \\geqslant',
    'is not': '\\ne \\neq',
    about: '\\approx',
    'plus or minus': '\\pm',
    percent: '\\%',
    factorial: '!',
    prime: "'",
    'to the power of': '^',
    sub: '_',
    'root of': '\\sqrt',
    'floor of': '\\lfloor',
    'ceiling of': '\\lceil',
    product: '\\prod',
    integral: '\\int',
    infinity: '\\infty',
    to: '\\to \\rightarrow',
    implies: '\\Rightarrow',
    union: '\\cup',
    intersection: '\\cap',
    'not in': '\\notin',
    'for all': '\\forall',
    and: '\\land \\wedge',
    or: '\\lor \\vee',
    not: '\\neg \\lnot',
    'and so on': '\\dots \\ldots \\cdots',
    'open bracket': '( [ \\{',
    'close bracket': ') ] \\}',
    ',': '\\rfloor \\rceil',
  }).flatMap(([words, signs]) => signs.split(' ').map((sign) => [sign, words] as const)),
);

/** These only change how a formula looks. */
const LAYOUT =
  /\\(?:begin|end|color|textcolor|colorbox)\{[^{}]*\}|\\(?:left|right|[bB]igg?[lr]?|math\w+|operatorname|displaystyle|boxed|q?quad|limits)\b|\\[,;:! ]|[&~]/g;
/** A command, a number, a word, a comment or any other sign. Words in `\text` are taken whole. */
const TOKEN = /\\text\w*\s*\{[^{}]*\}|\\[a-zA-Z]+|\\[^]|\d+(?:\.\d+)?|\p{L}+|%.*|\S/gu;

/** Groups that lie deeper are read without their structure. */
const DEEPEST = 20;

export function texToSpeech(tex: string): string {
  const tokens = (tex.replaceAll('\\\\', ',').replaceAll(LAYOUT, ' ').match(TOKEN) ?? []).toReversed();
  const next = (depth: number): string => {
    const token = tokens.pop() ?? '';
    if (depth > DEEPEST) return wordsOfToken(token);
    if (token === '{') return group(depth + 1);
    if (/^\\[dt]?frac$/.test(token)) return `${part(depth)} over ${part(depth)}`;
    if (/^\\[dt]?binom$/.test(token)) return `${part(depth)} choose ${part(depth)}`;
    return ['^', '_', '\\sqrt'].includes(token) ? `${wordsOfToken(token)} ${part(depth)}` : wordsOfToken(token);
  };
  /** Without its brackets, "n plus 1 over 2" could mean two things. */
  const part = (depth: number): string => {
    const words = next(depth + 1).trim();
    return words.includes(' ') ? `open bracket ${words} close bracket` : words;
  };
  const group = (depth: number): string => {
    const words: string[] = [];
    const end = depth === 0 ? undefined : '}';
    while (tokens.length > 0 && tokens.at(-1) !== end) words.push(next(depth));
    tokens.pop();
    return words.join(' ');
  };
  return group(0).replaceAll(/\s+/g, ' ').trim();
}

function wordsOfToken(token: string): string {
  if (/^[%{}]/.test(token)) return '';
  return names.get(token) ?? token.replace(/^\\text\w*\s*\{(.*)\}$/s, '$1').replaceAll('\\', '');
}
