/**
 * Keeps the learner's Markdown formatting, but disables HTML tags, images and unsafe links. A Markdown preview might
 * run scripts from tags and links, and loading an image would reveal the reader to another site. Headings are demoted
 * below the export's own. Code is left unchanged, because previews show it literally. Backticks that don't start code
 * are escaped, so that a preview finds code in exactly the same places as we do.
 */
export function sanitiseMarkdown(text: string): string {
  const lines = fenceLeadingCode(
    text
      .replaceAll(HIDDEN_CONTROLS, '')
      .replaceAll(/\r\n?/g, '\n')
      .replace(/^\s*\n/, '')
      .trimEnd(),
  ).split('\n');
  // Inside a list, a four-space indent doesn't start a code block. Inside a table, a pipe ends a code span.
  const hasList = lines.some((line) => /^[\s>]*(?:[-+*]|\d+[.)]|\[\^.*\]:)(?:\s|$)/.test(line));
  const hasTable = lines.some((line) => /^[\s>|:-]+$/.test(line) && line.includes('-') && /[|:]/.test(line));
  // The output has one line per input line, so its length is the next index, even after a whole fenced block.
  const outputLines: string[] = [];
  let canStartIndentedCode = false;
  for (let index = 0; index < lines.length; index = outputLines.length) {
    const line = lines[index] ?? '';
    const isIndentedCode: boolean = canStartIndentedCode && !hasList && /^(?: {4}|\t)/.test(line);
    const fencedBlock = findFencedBlock(lines, index);
    const isBelowText = (lines[index - 1] ?? '').trim() !== '';
    outputLines.push(
      ...(fencedBlock ?? [isIndentedCode ? line : demoteHeading(sanitiseLine(line, hasTable), isBelowText)]),
    );
    canStartIndentedCode = isIndentedCode || /^[ \t]*$/.test(line);
  }
  return outputLines.join('\n');
}

/**
 * Like `sanitiseMarkdown`, but for text that's inserted into one of the export's lines, such as a name in a heading.
 */
export const sanitiseInlineMarkdown = (text: string): string =>
  sanitiseLine(text.replaceAll(HIDDEN_CONTROLS, '').replaceAll(/\s+/g, ' ').trim(), false);

/**
 * Matches control characters other than whitespace, which a terminal would obey, and the bidirectional overrides,
 * embeddings and isolates, which can make text read differently from how it's stored.
 */
const HIDDEN_CONTROLS = /(?!\s)\p{Cc}|[\u202a-\u202e\u2066-\u2069]/gu;

/**
 * Converts an indented code block at the start of the text to a fenced one. Whether indented lines count as code
 * depends on what the export puts above them, but a fence always works.
 */
function fenceLeadingCode(text: string): string {
  const code = /^(?:(?: {4}|\t).*(?:\n+|$))+/.exec(text)?.[0];
  if (code === undefined) return text.trimStart();
  // The fence needs at least three backticks, and has to be longer than any run of backticks in the code.
  const fence = '`'.repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}\n${code.replaceAll(/^(?: {4}|\t)/gm, '').trimEnd()}\n${fence}\n${text.slice(code.length)}`.trimEnd();
}

/**
 * Demotes a heading by two levels, because the export uses levels 1 and 2. A line of `-` or `=` directly below text is
 * escaped, because it would turn that text into a heading at one of those levels.
 */
function demoteHeading(line: string, isBelowText: boolean): string {
  if (isBelowText && /^[\s>]*(?:=+|-+)\s*$/.test(line)) return line.replace(/[=-]/, '\\$&');
  // A heading can follow quote and list markers, as in `> - # Title`.
  const headingPattern = /^((?:[\s>]|[-+*]\s|\d+[.)]\s)*)(#{1,6})(?=\s|$)/;
  return line.replace(headingPattern, (_, prefix: string, hashes: string) => prefix + `##${hashes}`.slice(0, 6));
}

/**
 * Returns the lines of the fenced code block that opens at `start`. Returns `null` if there's none, if it's never
 * closed, or if its indentation is uneven.
 */
function findFencedBlock(lines: readonly string[], start: number): readonly string[] | null {
  const [, indent = '', fence] = /^( {0,3})(`{3,}(?=[^`]*$)|~{3,})/.exec(lines[start] ?? '') ?? [];
  if (fence === undefined) return null;
  const closingFence = new RegExp(`^[ \\t]*${fence}+[ \\t]*$`);
  const end = lines.findIndex((line, index) => index > start && closingFence.test(line));
  const block = lines.slice(start, end + 1);
  const isEvenlyIndented = block.every((line) => line === '' || line.startsWith(indent));
  return lines[end]?.startsWith(indent + fence) && isEvenlyIndented ? block : null;
}

/**
 * Matches the `](` or `]:` before the URL of a link or link definition, unless it's an HTTP(S), `mailto:` or relative
 * URL. Entities and backslashes could spell out any scheme, so a relative URL mustn't contain either.
 */
const UNSAFE_LINK_START = /\][(:](?![ \t]*(?:https?:\/\/|mailto:|(?!\/\/)[^ \t:&\\<)]+(?:[ \t)]|$)))/gi;

/**
 * Matches an escaped character, a URL, a code span (its content is group 2), backticks or tildes that could start code,
 * or the start of an HTML tag or image.
 */
const INLINE_TOKEN =
  /\\[\\`~]|\]\([^)]*|(?:https?:|www\.)[^\s]*|(`+)(?!`)(.*?[^`])\1(?!`)|`+|~{3,}|<(?=[a-z/!?])|!\[/gi;
const INLINE_TOKEN_OR_UNSAFE_LINK = new RegExp(`${INLINE_TOKEN.source}|${UNSAFE_LINK_START.source}`, 'gi');

/** Escapes HTML tags, images, unsafe links and stray code markers. Code spans and escaped characters are left alone. */
function sanitiseLine(line: string, hasTable: boolean): string {
  return line.replaceAll(INLINE_TOKEN_OR_UNSAFE_LINK, (token, _backticks, code: string | undefined) => {
    const isCode = code !== undefined && !(hasTable && code.includes('|'));
    if (isCode || token.startsWith('\\')) return token;
    return token
      .replaceAll(UNSAFE_LINK_START, (linkStart) => linkStart.replace(']', ']\\'))
      .replaceAll(/<(?=[a-z/!?]|$)/gi, '&lt;')
      .replaceAll('![', '&#33;[')
      .replaceAll('`', '&#96;')
      .replaceAll('~~~', '&#126;~~');
  });
}
