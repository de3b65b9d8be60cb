/**
 * Keeps the learner's Markdown, but disables HTML tags and images. A preview might run scripts in the tags, and by
 * loading an image it would tell another site about the reader. Code stays as it is, because a preview shows it
 * literally. Backticks that open no code are escaped, so that a preview finds code exactly where we did.
 */
export function harmlessMarkdown(text: string): string {
  const lines = text.split(/\r\n|\r|\n/);
  // In a list, four spaces do not begin code, and in a table, a bar ends it.
  const hasList = lines.some((line) => /^[\s>]*(?:[-+*]|\d+[.)]|\[\^.*\]:)(?:\s|$)/.test(line));
  const hasTable = lines.some((line) => /^[\s>|:-]+$/.test(line) && line.includes('-') && /[|:]/.test(line));
  const done: string[] = [];
  let mayBeginCode = false;
  for (let index = 0; index < lines.length; index = done.length) {
    const line = lines[index] ?? '';
    const isIndentedCode: boolean = mayBeginCode && !hasList && /^(?: {4}|\t)/.test(line);
    const fenced = fencedBlockAt(lines, index);
    done.push(...(fenced ?? [isIndentedCode ? line : harmlessLine(line, hasTable)]));
    mayBeginCode = isIndentedCode || /^[ \t]*$/.test(line);
  }
  return done.join('\n');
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

/** An escaped character, the address of a link, a span of code, or marks that could open code. */
const parts = /\\[\\`~]|\]\([^)]*|(?:https?:|www\.)[^\s]*|(`+)(?!`)(.*?[^`])\1(?!`)|`+|~{3,}|<(?=[a-z/!?])|!\[/gi;

function harmlessLine(line: string, hasTable: boolean): string {
  return line.replaceAll(parts, (part, _ticks, code: string | undefined) => {
    const isCode = code !== undefined && !(hasTable && code.includes('|'));
    if (isCode || part.startsWith('\\')) return part;
    return part
      .replaceAll(/<(?=[a-z/!?]|$)/gi, '&lt;')
      .replaceAll('![', '&#33;[')
      .replaceAll('`', '&#96;')
      .replaceAll('~~~', '&#126;~~');
  });
}
