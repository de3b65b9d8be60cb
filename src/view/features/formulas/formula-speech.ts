/** Converts a TeX formula to spoken English, because screen readers skip MathML when they read the focused sentence. */

/** Maps each TeX symbol to its spoken name. The table lists each name with its space-separated symbols. */
const spokenNames: ReadonlyMap<string, string> = new Map(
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
  }).flatMap(([spokenName, symbols]) => symbols.split(' ').map((symbol) => [symbol, spokenName] as const)),
);

/** Matches the commands that only affect a formula's appearance. */
const LAYOUT_PATTERN =
  /\\(?:begin|end|color|textcolor|colorbox)\{[^{}]*\}|\\(?:left|right|[bB]igg?[lr]?|math\w+|operatorname|displaystyle|boxed|q?quad|limits)\b|\\[,;:! ]|[&~]/g;
/** Matches a whole `\text{…}` group, a command, a number, a word, a comment or any other single character. */
const TOKEN_PATTERN = /\\text\w*\s*\{[^{}]*\}|\\[a-zA-Z]+|\\[^]|\d+(?:\.\d+)?|\p{L}+|%.*|\S/gu;

/** Groups that are nested deeper than this are read as plain tokens, ignoring their structure. */
const MAX_NESTING_DEPTH = 20;

/** For example, `\frac{n}{2} + 1` becomes "n over 2 plus 1". */
export function texToSpeech(tex: string): string {
  // A TeX line break (`\\`) becomes a comma. The tokens are reversed, so that `pop` takes the next one.
  const tokens = (tex.replaceAll('\\\\', ',').replaceAll(LAYOUT_PATTERN, ' ').match(TOKEN_PATTERN) ?? []).toReversed();
  /** Consumes the next token, along with its group or arguments, and returns the spoken text. */
  const readNext = (depth: number): string => {
    const token = tokens.pop() ?? '';
    if (depth > MAX_NESTING_DEPTH) return tokenToSpeech(token);
    if (token === '{') return readGroup(depth + 1);
    if (/^\\[dt]?frac$/.test(token)) return `${readArgument(depth)} over ${readArgument(depth)}`;
    if (/^\\[dt]?binom$/.test(token)) return `${readArgument(depth)} choose ${readArgument(depth)}`;
    return ['^', '_', '\\sqrt'].includes(token)
      ? `${tokenToSpeech(token)} ${readArgument(depth)}`
      : tokenToSpeech(token);
  };
  /** Reads an argument, adding brackets if it has several words, because "n plus 1 over 2" would be ambiguous. */
  const readArgument = (depth: number): string => {
    const words = readNext(depth + 1).trim();
    return words.includes(' ') ? `open bracket ${words} close bracket` : words;
  };
  /** Consumes tokens up to and including the closing brace. At depth 0, that's the whole formula. */
  const readGroup = (depth: number): string => {
    const words: string[] = [];
    const closingToken = depth === 0 ? undefined : '}';
    while (tokens.length > 0 && tokens.at(-1) !== closingToken) words.push(readNext(depth));
    tokens.pop();
    return words.join(' ');
  };
  return readGroup(0).replaceAll(/\s+/g, ' ').trim();
}

/**
 * Comments and braces are silent. Any other token without a spoken name is read as written, minus `\text{…}` and
 * backslashes.
 */
function tokenToSpeech(token: string): string {
  if (/^[%{}]/.test(token)) return '';
  return spokenNames.get(token) ?? token.replace(/^\\text\w*\s*\{(.*)\}$/s, '$1').replaceAll('\\', '');
}
