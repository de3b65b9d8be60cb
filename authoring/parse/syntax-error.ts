/**
 * Explains why text isn't valid JSON. It doesn't use the message from `JSON.parse`, which varies between JavaScript
 * engines.
 */
import { createScanner, parse, printParseErrorCode, type ParseError } from 'jsonc-parser';

interface Token {
  readonly text: string;
  readonly offset: number;
  readonly line: number;
}

/** The first syntax error in the text, with the tokens around it. */
interface ErrorContext {
  readonly code: ReturnType<typeof printParseErrorCode>;
  /** The token at the error. Its `text` is empty at the end of the file. */
  readonly token: Token;
  readonly previous: Token;
  /** The innermost bracket that is still open. */
  readonly bracket: Token | undefined;
  /** The rest of the file, starting at `token`. */
  readonly rest: string;
}

/** Returns the first error's line number and likely cause, or `undefined` if the text is valid JSON. */
export function describeJsonSyntaxError(text: string): string | undefined {
  if (text.trim() === '') return 'line 1: the file is empty; write its content, or delete it';
  const errors: ParseError[] = [];
  parse(text, errors, { disallowComments: true });
  if (errors[0] === undefined) return undefined;
  const context = buildErrorContext(text, errors[0]);
  // The order matters: the most specific explanations come first, and the last one always returns something.
  return (
    explainStringError(context) ??
    explainForeignSyntax(context) ??
    explainValueError(context) ??
    explainBracketError(context) ??
    explainPunctuationError(context)
  );
}

/** Scans the tokens up to the error's offset, keeping track of the brackets that are open. */
function buildErrorContext(text: string, { error, offset }: ParseError): ErrorContext {
  const scanner = createScanner(text, true);
  const openBrackets: Token[] = [];
  const createToken = (start: number, length: number, line: number): Token => ({
    text: text.slice(start, start + length),
    offset: start,
    line,
  });
  let previous = createToken(0, 0, 1);
  for (;;) {
    scanner.scan();
    const token = createToken(scanner.getTokenOffset(), scanner.getTokenLength(), scanner.getTokenStartLine() + 1);
    if (token.offset >= offset) {
      // The scanner skips comments, so the error might be a comment before this token. Its opening `//` or `/*` is then
      // used as the token.
      const line = text.slice(0, offset).split(/\r\n?|\n/).length;
      const errorToken = token.offset === offset ? token : createToken(offset, 2, line);
      const code = printParseErrorCode(error);
      const bracket = openBrackets.at(-1);
      return { code, token: { ...errorToken, line }, previous, bracket, rest: text.slice(offset) };
    }
    if (token.text === '{' || token.text === '[') openBrackets.push(token);
    if (token.text === '}' || token.text === ']') openBrackets.pop();
    previous = token;
  }
}

const formatError = ({ line }: Token, cause: string): string => `line ${line}: ${cause}`;

const isAdjacentToPrevious = ({ previous, token }: ErrorContext): boolean =>
  previous.offset + previous.text.length === token.offset;

const CURLY_QUOTE_MESSAGE =
  'a curly quote stands where JSON needs a straight one ("); turn off smart quotes in your editor';

function explainStringError(context: ErrorContext): string | undefined {
  const { code, token, previous, rest } = context;
  // A string that was closed with a curly quote runs on to the end of the line, or to the next string's opening quote.
  if (code === 'UnexpectedEndOfString' && /[“”‘’»«][\s,\]}]*$|[”’]\s*:/.test(token.text)) {
    return formatError(token, CURLY_QUOTE_MESSAGE);
  }
  if (/[“”‘’»«][\s\]}]*[,:][\s[{]*"$/.test(previous.text) && isAdjacentToPrevious(context)) {
    return formatError(token, CURLY_QUOTE_MESSAGE);
  }
  // Text straight after a closing quote suggests an unescaped quote, unless it's the next key after a missing comma.
  if (
    previous.text.startsWith('"') &&
    isAdjacentToPrevious(context) &&
    /^[^\s,:\]}]/.test(rest) &&
    !/^"\w+"\s*:/.test(rest)
  ) {
    return formatError(
      token,
      'a text ends too early; write a quote inside it as \\", or add the closing quote that is missing',
    );
  }
  if (code === 'UnexpectedEndOfString') {
    return formatError(
      token,
      'a text must end on the line where it begins; add its closing quote, or remove the line break',
    );
  }
  if (code === 'InvalidCharacter') {
    return formatError(token, 'a text holds a tab or another control character; replace it with a space');
  }
  if (code === 'InvalidEscapeCharacter' || code === 'InvalidUnicode') {
    return formatError(token, 'a backslash in a text must be written twice, as \\\\, and an apostrophe needs none');
  }
  return undefined;
}

/** Syntax from word processors and other languages. Each pattern matches the start of the invalid text. */
const FOREIGN_SYNTAX_PATTERNS: readonly (readonly [RegExp, string])[] = [
  [/^(\/[/*]|#)/, 'JSON has no comments, so remove this one'],
  [/^[“”„‘’«»]/, CURLY_QUOTE_MESSAGE],
  [/^'/, 'JSON needs double quotes (") in place of single ones'],
  [/^```/, 'remove the lines with ``` around the JSON'],
  [/^\\rtf/, 'this file is rich text; save it as plain text'],
  [/^(<{7}|={7}|>{7})/, 'a merge conflict is not resolved; keep one version, and remove the markers'],
  [/^[^\S \t\r\n]|^\p{C}/u, 'an invisible character, such as a non-breaking space, stands outside a text; delete it'],
];

function explainForeignSyntax({ token, rest }: ErrorContext): string | undefined {
  const cause = FOREIGN_SYNTAX_PATTERNS.find(([pattern]) => pattern.test(rest))?.[1];
  return cause && formatError(token, cause);
}

function explainValueError(context: ErrorContext): string | undefined {
  const { code, token, previous, bracket, rest } = context;
  // These two catch a number with a unit, such as `30ms`, and one with a decimal comma, such as `0,5`.
  const followsDigits = /^-?\d/.test(previous.text) && isAdjacentToPrevious(context) && /^[\w.%]/.test(rest);
  const followsDecimalComma =
    bracket?.text === '{' && previous.text === ',' && isAdjacentToPrevious(context) && /^\d/.test(rest);
  if (code.includes('Number') || followsDigits || followsDecimalComma || /^[+.]\d/.test(rest)) {
    return formatError(
      token,
      'write a number as in 1200 or 0.5, with a decimal point and without a unit or a leading zero',
    );
  }
  if (code !== 'InvalidSymbol') return undefined;
  if (/^[\w$]+"?\s*:/.test(rest) && previous.text !== ':') {
    return formatError(token, `the key ${token.text} needs double quotes`);
  }
  if (/^(true|false|null)$/i.test(token.text)) {
    return formatError(token, `write ${token.text.toLowerCase()} in lower case`);
  }
  if (/^[\p{L}\p{N}]/u.test(rest)) {
    return formatError(token, `“${token.text}” stands outside a text, which needs double quotes`);
  }
  return formatError(token, `“${token.text}” does not belong here`);
}

function explainBracketError({ code, token, previous, bracket }: ErrorContext): string | undefined {
  if (bracket === undefined) {
    return code === 'EndOfFileExpected'
      ? formatError(
          token,
          `the JSON has ended in line ${previous.line}, but more follows; remove that, or a bracket before it`,
        )
      : formatError(token, 'the file must begin with “{”');
  }
  const closingBracket = bracket.text === '{' ? '}' : ']';
  const unclosedMessage = `the “${bracket.text}” of line ${bracket.line} is still open`;
  if (token.text === '') {
    return formatError(previous, `the file ends, but ${unclosedMessage}; a “${closingBracket}” is missing`);
  }
  const isMismatchedBracket = /^[\]}]$/.test(token.text) && token.text !== closingBracket;
  const isBraceInsteadOfKey = token.text === '{' && bracket.text === '{' && code !== 'ColonExpected';
  if (isMismatchedBracket || isBraceInsteadOfKey) {
    return formatError(
      token,
      `${unclosedMessage} at this “${token.text}”; a “${closingBracket}” is probably missing before it`,
    );
  }
  if (token.text === ':' && bracket.text === '[') {
    return formatError(token, `${unclosedMessage} at this key; a “]” or a “{” is probably missing before it`);
  }
  return undefined;
}

function explainPunctuationError({ code, token, previous }: ErrorContext): string {
  if (previous.text === ',' && /^[\]}]$/.test(token.text)) {
    return formatError(previous, `remove the comma before “${token.text}”`);
  }
  if (code === 'ColonExpected') return formatError(previous, `a colon is missing after ${previous.text}`);
  if (previous.text === ':') return formatError(previous, 'a value is missing after the colon');
  if (token.text === ',') return formatError(token, 'there is a comma too many');
  if (code === 'CommaExpected' && token.text !== ':') {
    return previous.line < token.line
      ? formatError(previous, 'a comma is missing at the end of the line')
      : formatError(token, `a comma is missing before ${token.text}`);
  }
  if (code === 'PropertyNameExpected') {
    return formatError(token, `a key in double quotes is missing before “${token.text}”`);
  }
  return formatError(token, `“${token.text}” does not belong here`);
}
