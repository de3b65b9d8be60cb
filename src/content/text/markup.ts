/**
 * The Markdown subset in which all texts of the course are written. It ships with the first page, so it is small and
 * uses no schema library. Learners also write their own cards in it, so the parsing time must grow only linearly with
 * the length of any text. Markup that it does not recognise stays plain text, and the content check reports it.
 */
export type MarkupNode =
  | { readonly kind: 'text' | 'code'; readonly text: string }
  | { readonly kind: 'strong' | 'emphasis'; readonly children: readonly MarkupNode[] }
  | { readonly kind: 'concept'; readonly concept: string; readonly children: readonly MarkupNode[] }
  /** `section` is the id of a module, a slash, and the id of the section. */
  | { readonly kind: 'section'; readonly section: string; readonly children: readonly MarkupNode[] }
  | { readonly kind: 'link'; readonly url: string; readonly children: readonly MarkupNode[] }
  | { readonly kind: 'citation'; readonly source: string }
  /** A gap: the hidden words of a card, or the id of a blank in a cloze item. */
  | { readonly kind: 'blank'; readonly text: string };

/** Markup that is nested more deeply stays plain text. The course needs three levels. */
const DEEPEST = 8;

/** A node, and the position at which the text continues after it. */
type Found = readonly [node: MarkupNode, end: number] | undefined;

/** Never throws. Whatever is not valid markup becomes plain text, so no words are lost. */
export function parseMarkup(text: string, depth = 0): readonly MarkupNode[] {
  const nodes: MarkupNode[] = [];
  const nodeAt = nodesIn(text, (inner) => (depth < DEEPEST ? parseMarkup(inner, depth + 1) : [plain(inner)]));
  const opening = /[`{*[]/g;
  let from = 0;
  for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
    const found = nodeAt(match.index);
    if (found === undefined) continue;
    if (match.index > from) nodes.push(plain(text.slice(from, match.index)));
    nodes.push(found[0]);
    from = opening.lastIndex = found[1];
  }
  if (from < text.length) nodes.push(plain(text.slice(from)));
  return nodes;
}

const plain = (text: string): MarkupNode => ({ kind: 'text', text });

/** Returns a function that finds the node beginning at a position. Ask for the positions from left to right. */
function nodesIn(text: string, parse: (inner: string) => readonly MarkupNode[]): (at: number) => Found {
  const backtick = closingIn(text, /`/g);
  const gapEnd = closingIn(text, /\}\}/g);
  const strongEnd = closingIn(text, /\S\*\*(?!\*)/g);
  const star = closingIn(text, /\*/g);
  const bracket = closingIn(
    text,
    /\](?:\((?:concept:(?<concept>[a-z0-9-]+)|section:(?<section>[\w.-]+\/[a-z0-9-]+)|(?<url>https:\/\/[^\s)]{1,2000}))\))?/g,
  );

  const codeAt = (at: number): Found => {
    const end = backtick(at + 1)?.index ?? 0;
    return end > at + 1 ? [{ kind: 'code', text: text.slice(at + 1, end) }, end + 1] : undefined;
  };
  const blankAt = (at: number): Found => {
    const end = text[at + 1] === '{' ? gapEnd(at + 3)?.index : undefined;
    return end === undefined ? undefined : [{ kind: 'blank', text: text.slice(at + 2, end) }, end + 2];
  };
  const strongAt = (at: number): Found => {
    const last = /\S/.test(text[at + 2] ?? '') ? strongEnd(at + 2)?.index : undefined;
    if (last === undefined) return undefined;
    return [{ kind: 'strong', children: parse(text.slice(at + 2, last + 1)) }, last + 3];
  };
  const emphasisAt = (at: number): Found => {
    const end = star(at + 1)?.index ?? 0;
    const inner = text.slice(at + 1, end);
    if (inner === '' || inner !== inner.trim()) return undefined;
    return [{ kind: 'emphasis', children: parse(inner) }, end + 1];
  };
  const citationAt = (at: number): Found => {
    const citation = /\[@([a-z0-9-]+)\]/y;
    citation.lastIndex = at;
    const source = citation.exec(text)?.[1];
    return source === undefined ? undefined : [{ kind: 'citation', source }, citation.lastIndex];
  };
  const linkAt = (at: number): Found => {
    const closing = bracket(at + 1);
    if (closing === null || closing.index === at + 1) return undefined;
    const [whole] = closing;
    const { concept, section, url } = closing.groups ?? {};
    const end = closing.index + whole.length;
    const words = () => parse(text.slice(at + 1, closing.index));
    if (concept !== undefined) return [{ kind: 'concept', concept, children: words() }, end];
    if (section !== undefined) return [{ kind: 'section', section, children: words() }, end];
    return url === undefined ? undefined : [{ kind: 'link', url, children: words() }, end];
  };

  return (at) => {
    if (text[at] === '`') return codeAt(at);
    if (text[at] === '{') return blankAt(at);
    if (text[at] === '[') return citationAt(at) ?? linkAt(at);
    return text[at + 1] === '*' ? strongAt(at) : emphasisAt(at);
  };
}

/**
 * Finds the next closing marker from a place on. It remembers the last one, so that all searches together read the text
 * only once, even if there are thousands of opening markers and nothing that closes them.
 */
function closingIn(text: string, marker: RegExp): (from: number) => RegExpExecArray | null {
  let next: RegExpExecArray | null | undefined;
  return (from) => {
    if (next === undefined || (next !== null && next.index < from)) {
      marker.lastIndex = from;
      next = marker.exec(text);
    }
    return next;
  };
}

/** Every node, parents before their children. */
export function listMarkupNodes(text: string): readonly MarkupNode[] {
  const flat = (nodes: readonly MarkupNode[]): readonly MarkupNode[] =>
    nodes.flatMap((node) => ('children' in node ? [node, ...flat(node.children)] : [node]));
  return flat(parseMarkup(text));
}

/** Only the words: without markers and citations, but with the hidden words of a card's gap. */
export function markupToPlainText(text: string): string {
  const words = listMarkupNodes(text).map((node) => ('text' in node ? node.text : ''));
  return words
    .join('')
    .replaceAll(/\s+(?=[.,;:?)])/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

export function countWords(text: string): number {
  return markupToPlainText(text)
    .split(' ')
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
}

/** The ids of all sources that a text cites, in order and without duplicates. */
export function findCitations(text: string): readonly string[] {
  const cited = listMarkupNodes(text).flatMap((node) => (node.kind === 'citation' ? [node.source] : []));
  return [...new Set(cited)];
}
