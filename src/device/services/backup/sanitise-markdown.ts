/**
 * Keeps the learner's Markdown, but disables HTML tags, images and unsafe links. A preview might run scripts in the tags
 * and links, and by loading an image it would tell another site about the reader. Headings go below those of the export.
 * Code stays as it is, because a preview shows it literally. Backticks that open no code are escaped, so that a preview
 * finds code exactly where we did.
 */
export function sanitiseMarkdown(text: string): string {
  const lines = withLeadingCodeFenced(
    text
      .replaceAll(/\r\n?/g, '\n')
      .replace(/^\s*\n/, '')
      .trimEnd(),
  ).split('\n');
  // In a list, four spaces do not begin code, and in a table, a bar ends it.
  const hasList = lines.some((line) => /^[\s>]*(?:[-+*]|\d+[.)]|\[\^.*\]:)(?:\s|$)/.test(line));
  const hasTable = lines.some((line) => /^[\s>|:-]+$/.test(line) && line.includes('-') && /[|:]/.test(line));
  const done: string[] = [];
  let mayBeginCode = false;
  for (let index = 0; index < lines.length; index = done.length) {
    const line = lines[index] ?? '';
    const isIndentedCode: boolean = mayBeginCode && !hasList && /^(?: {4}|\t)/.test(line);
    const fenced = fencedBlockAt(lines, index);
    const isBelowText = (lines[index - 1] ?? '').trim() !== '';
    done.push(...(fenced ?? [isIndentedCode ? line : demoted(harmlessLine(line, hasTable), isBelowText)]));
    mayBeginCode = isIndentedCode || /^[ \t]*$/.test(line);
  }
  return done.join('\n');
}

/** The same for words that stand within a line of the export, such as a name in a heading. */
export const sanitiseInlineMarkdown = (text: string): string =>
  harmlessLine(text.replaceAll(/\s+/g, ' ').trim(), false);

/** Whether indented lines are code depends on what the export has put above them, whereas a fence always holds. */
function withLeadingCodeFenced(text: string): string {
  const code = /^(?:(?: {4}|\t).*(?:\n+|$))+/.exec(text)?.[0];
  if (code === undefined) return text.trimStart();
  const fence = '`'.repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}\n${code.replaceAll(/^(?: {4}|\t)/gm, '').trimEnd()}\n${fence}\n${text.slice(code.length)}`.trimEnd();
}

/** The export uses the first two levels of headings. A line of dashes would make the text above it one of those. */
function demoted(line: string, isBelowText: boolean): string {
  if (isBelowText && /^[\s>]*(?:=+|-+)\s*$/.test(line)) return line.replace(/[=-]/, '\\$&');
  const heading = /^((?:[\s>]|[-+*]\s|\d+[.)]\s)*)(#{1,6})(?=\s|$)/;
  return line.replace(heading, (_, start: string, marks: string) => start + `##${marks}`.slice(0, 6));
}

/** The lines of the fenced block that begins here, or `null` if none does or if its indentation is uneven. */
function fencedBlockAt(lines: readonly string[], start: number): readonly string[] | null {
  const [, indent = '', fence] = /^( {0,3})(`{3,}(?=[^`]*$)|~{3,})/.exec(lines[start] ?? '') ?? [];
  if (fence === undefined) return null;
  const closing = new RegExp(`^[ \\t]*${fence}+[ \\t]*$`);
  const end = lines.findIndex((line, index) => index > start && closing.test(line));
  const block = lines.slice(start, end + 1);
  const isEven = block.every((line) => line === '' || line.startsWith(indent));
  return lines[end]?.startsWith(indent + fence) && isEven ? block : null;
}

/**
 * Where the address of a link or of a link's definition begins, unless it leads to the web, to a mail address or to a file
 * nearby. Entities and backslashes could spell any scheme, so a relative address must have neither.
 */
const unsafeLink = /\][(:](?![ \t]*(?:https?:\/\/|mailto:|(?!\/\/)[^ \t:&\\<)]+(?:[ \t)]|$)))/gi;

/** An escaped character, the address of a link, a span of code, or marks that could open code. */
const parts = /\\[\\`~]|\]\([^)]*|(?:https?:|www\.)[^\s]*|(`+)(?!`)(.*?[^`])\1(?!`)|`+|~{3,}|<(?=[a-z/!?])|!\[/gi;
const partsAndLinks = new RegExp(`${parts.source}|${unsafeLink.source}`, 'gi');

function harmlessLine(line: string, hasTable: boolean): string {
  return line.replaceAll(partsAndLinks, (part, _ticks, code: string | undefined) => {
    const isCode = code !== undefined && !(hasTable && code.includes('|'));
    if (isCode || part.startsWith('\\')) return part;
    return part
      .replaceAll(unsafeLink, (start) => start.replace(']', ']\\'))
      .replaceAll(/<(?=[a-z/!?]|$)/gi, '&lt;')
      .replaceAll('![', '&#33;[')
      .replaceAll('`', '&#96;')
      .replaceAll('~~~', '&#126;~~');
  });
}
