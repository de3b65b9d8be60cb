/**
 * People indent the content of HTML elements. Once the tags are removed, that indent would turn it into a code block.
 */
const BLOCK_TAG_PATTERN = /^\s*<\/?(?:div|p|center|details|summary)(?:\s[^<>]*)?>/;

/**
 * Removes the indent inside `<div>`, `<details>` and similar elements. As in CommonMark, an HTML block starts with a
 * tag at the beginning of a line, and ends at a blank line.
 */
export function dedentHtmlBlocks(side: string): string {
  if (!side.includes('<')) return side;
  let isInHtml = false;
  let isInFence = false;
  /** The indent of the first line after the latest tag. Deeper lines, such as nested items, keep their extra indent. */
  let baseIndent: number | undefined;
  const dedentLine = (line: string): string => {
    const indent = line.search(/\S/);
    if (/^\s*(?:```|~~~)/.test(line)) isInFence = !isInFence;
    else if (!isInFence && indent < 0) isInHtml = false;
    else if (!isInFence && BLOCK_TAG_PATTERN.test(line) && (isInHtml || indent === 0)) {
      [isInHtml, baseIndent] = [true, undefined];
      return line.trimStart();
    }
    if (!isInHtml || indent < 0) return line;
    baseIndent ??= indent;
    return line.slice(Math.min(baseIndent, indent));
  };
  return side.split('\n').map(dedentLine).join('\n');
}
