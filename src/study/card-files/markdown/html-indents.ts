/** People indent the inside of HTML. Once its tags are gone, that indent would make a block of code. */
const BLOCK_TAG = /^\s*<\/?(?:div|p|center|details|summary)(?:\s[^<>]*)?>/;

/** As in CommonMark, a block of HTML begins with a tag at the start of a line, and ends at an empty line. */
export function dedentHtmlBlocks(side: string): string {
  if (!side.includes('<')) return side;
  let isInHtml = false;
  let isInFence = false;
  /** The indent of the first line after the last tag. Deeper lines, such as inner items, keep the rest of theirs. */
  let base: number | undefined;
  const dedented = (line: string): string => {
    const indent = line.search(/\S/);
    if (/^\s*(?:```|~~~)/.test(line)) isInFence = !isInFence;
    else if (!isInFence && indent < 0) isInHtml = false;
    else if (!isInFence && BLOCK_TAG.test(line) && (isInHtml || indent === 0)) {
      [isInHtml, base] = [true, undefined];
      return line.trimStart();
    }
    if (!isInHtml || indent < 0) return line;
    base ??= indent;
    return line.slice(Math.min(base, indent));
  };
  return side.split('\n').map(dedented).join('\n');
}
