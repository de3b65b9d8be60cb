/**
 * Parses the Markdown subset that all of the course's text is written in. This file ships with the first page, so it's
 * small and doesn't use a schema library. Learners also use this markup when they reword a course card, so parsing has
 * to take linear time on any input. Unrecognised markup is left as plain text, and the content linter reports it.
 */
export type MarkupNode =
  | { readonly kind: 'text' | 'code'; readonly text: string }
  | { readonly kind: 'strong' | 'emphasis'; readonly children: readonly MarkupNode[] }
  | { readonly kind: 'concept'; readonly concept: string; readonly children: readonly MarkupNode[] }
  /** `section` has the form `<module ID>/<section ID>`. */
  | { readonly kind: 'section'; readonly section: string; readonly children: readonly MarkupNode[] }
  | { readonly kind: 'link'; readonly url: string; readonly children: readonly MarkupNode[] }
  | { readonly kind: 'citation'; readonly source: string }
  /** The hidden text of a cloze card, or the ID of a blank in a cloze item. */
  | { readonly kind: 'blank'; readonly text: string };

/** Markup nested deeper than this is left as plain text. The course needs three levels. */
const MAX_NESTING_DEPTH = 8;

/** A parsed node and the offset just after it, or `undefined` if there's no match. */
type NodeMatch = readonly [node: MarkupNode, end: number] | undefined;

/**
 * Parses `text` into a tree. Invalid markup becomes plain text, so nothing is lost. `depth` is only for the recursion.
 */
export function parseMarkup(text: string, depth = 0): readonly MarkupNode[] {
  const nodes: MarkupNode[] = [];
  const matchNodeAt = createNodeMatcher(text, (innerText) =>
    depth < MAX_NESTING_DEPTH ? parseMarkup(innerText, depth + 1) : [createTextNode(innerText)],
  );
  const openingMarker = /[`{*[]/g;
  let textStart = 0;
  for (let match = openingMarker.exec(text); match !== null; match = openingMarker.exec(text)) {
    const nodeMatch = matchNodeAt(match.index);
    if (nodeMatch === undefined) continue;
    if (match.index > textStart) nodes.push(createTextNode(text.slice(textStart, match.index)));
    nodes.push(nodeMatch[0]);
    // Carry on scanning after the node.
    textStart = openingMarker.lastIndex = nodeMatch[1];
  }
  if (textStart < text.length) nodes.push(createTextNode(text.slice(textStart)));
  return nodes;
}

const createTextNode = (text: string): MarkupNode => ({ kind: 'text', text });

/** Returns a function that parses the node starting at an offset. Call it with offsets in increasing order. */
function createNodeMatcher(
  text: string,
  parseChildren: (innerText: string) => readonly MarkupNode[],
): (start: number) => NodeMatch {
  const findBacktick = createMarkerFinder(text, /`/g);
  const findBlankEnd = createMarkerFinder(text, /\}\}/g);
  const findStrongEnd = createMarkerFinder(text, /\S\*\*(?!\*)/g);
  const findAsterisk = createMarkerFinder(text, /\*/g);
  // Matches any `]`, along with its `(concept:…)`, `(section:…)` or `(https://…)` target if it has one.
  const findLinkEnd = createMarkerFinder(
    text,
    /\](?:\((?:concept:(?<concept>[a-z0-9-]+)|section:(?<section>[\w.-]+\/[a-z0-9-]+)|(?<url>https:\/\/[^\s)]{1,2000}))\))?/g,
  );

  const matchCode = (start: number): NodeMatch => {
    // With no closing backtick, the 0 fails the test below.
    const end = findBacktick(start + 1)?.index ?? 0;
    return end > start + 1 ? [{ kind: 'code', text: text.slice(start + 1, end) }, end + 1] : undefined;
  };
  const matchBlank = (start: number): NodeMatch => {
    // Skip the `{{` and at least one character, so that a blank can't be empty.
    const end = text[start + 1] === '{' ? findBlankEnd(start + 3)?.index : undefined;
    return end === undefined ? undefined : [{ kind: 'blank', text: text.slice(start + 2, end) }, end + 2];
  };
  const matchStrong = (start: number): NodeMatch => {
    // As in Markdown, `**` can't have whitespace on its inner side.
    const lastCharIndex = /\S/.test(text[start + 2] ?? '') ? findStrongEnd(start + 2)?.index : undefined;
    if (lastCharIndex === undefined) return undefined;
    return [{ kind: 'strong', children: parseChildren(text.slice(start + 2, lastCharIndex + 1)) }, lastCharIndex + 3];
  };
  const matchEmphasis = (start: number): NodeMatch => {
    // With no closing asterisk, the 0 makes `innerText` empty.
    const end = findAsterisk(start + 1)?.index ?? 0;
    const innerText = text.slice(start + 1, end);
    if (innerText === '' || innerText !== innerText.trim()) return undefined;
    return [{ kind: 'emphasis', children: parseChildren(innerText) }, end + 1];
  };
  const matchCitation = (start: number): NodeMatch => {
    const citationPattern = /\[@([a-z0-9-]+)\]/y;
    citationPattern.lastIndex = start;
    const source = citationPattern.exec(text)?.[1];
    return source === undefined ? undefined : [{ kind: 'citation', source }, citationPattern.lastIndex];
  };
  const matchLink = (start: number): NodeMatch => {
    const linkEnd = findLinkEnd(start + 1);
    if (linkEnd === null || linkEnd.index === start + 1) return undefined;
    const [linkEndText] = linkEnd;
    const { concept, section, url } = linkEnd.groups ?? {};
    const end = linkEnd.index + linkEndText.length;
    const parseLabel = () => parseChildren(text.slice(start + 1, linkEnd.index));
    if (concept !== undefined) return [{ kind: 'concept', concept, children: parseLabel() }, end];
    if (section !== undefined) return [{ kind: 'section', section, children: parseLabel() }, end];
    return url === undefined ? undefined : [{ kind: 'link', url, children: parseLabel() }, end];
  };

  return (start) => {
    if (text[start] === '`') return matchCode(start);
    if (text[start] === '{') return matchBlank(start);
    if (text[start] === '[') return matchCitation(start) ?? matchLink(start);
    return text[start + 1] === '*' ? matchStrong(start) : matchEmphasis(start);
  };
}

/**
 * Returns a function that finds the next `marker` at or after an offset. It caches its last result, so the text is
 * scanned only once in total, even if there are thousands of unclosed opening markers.
 */
function createMarkerFinder(text: string, marker: RegExp): (from: number) => RegExpExecArray | null {
  // `undefined` until the first search, and `null` once there are no more markers.
  let cachedMatch: RegExpExecArray | null | undefined;
  return (from) => {
    if (cachedMatch === undefined || (cachedMatch !== null && cachedMatch.index < from)) {
      marker.lastIndex = from;
      cachedMatch = marker.exec(text);
    }
    return cachedMatch;
  };
}

/** Lists every node, with parents before their children. */
export function listMarkupNodes(text: string): readonly MarkupNode[] {
  const flatten = (nodes: readonly MarkupNode[]): readonly MarkupNode[] =>
    nodes.flatMap((node) => ('children' in node ? [node, ...flatten(node.children)] : [node]));
  return flatten(parseMarkup(text));
}

/** Strips markup and citations, but keeps the hidden text of a card's cloze. */
export function markupToPlainText(text: string): string {
  const fragments = listMarkupNodes(text).map((node) => ('text' in node ? node.text : ''));
  return fragments
    .join('')
    // Remove spaces before punctuation, such as the one that a removed citation leaves.
    .replaceAll(/\s+(?=[.,;:?)])/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** Counts the words of the plain text. A token with no letter or digit, such as a dash, isn't a word. */
export function countWords(text: string): number {
  return markupToPlainText(text)
    .split(' ')
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
}

/** Returns the IDs of the sources that `text` cites, in order and without duplicates. */
export function findCitations(text: string): readonly string[] {
  const sourceIds = listMarkupNodes(text).flatMap((node) => (node.kind === 'citation' ? [node.source] : []));
  return [...new Set(sourceIds)];
}
