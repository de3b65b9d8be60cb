/** Finds the closed `<details>` elements of a side. It works on the source text, so it serves both HTML and Markdown. */
import { TEMPLATE_ATTRIBUTE } from './html-visibility.ts';
import { type HtmlElement, parseHtml } from './html-tree.ts';
import { containsCloze } from './source-rows.ts';

export interface CollapsibleSplit {
  /** The side without the contents of its folds. */
  readonly shown: string;
  readonly folded: readonly string[];
  /** Whether a fold had to stay in `shown`, because it contains a cloze deletion. */
  readonly hasUnmovedCollapsible: boolean;
}

export const isClosedDetails = ({ name, attributes }: HtmlElement): boolean =>
  name === 'details' && !('open' in attributes);

/** Returns `null` if the side has no closed fold. */
export function splitAtCollapsibles(side: string): CollapsibleSplit | null {
  const folds = /<details/i.test(side) ? foldsIn(side) : [];
  if (folds.length === 0) return null;
  const movable = folds.filter(({ content }) => !containsCloze(content) && !content.includes('data-cloze'));
  const around = [0, ...movable.map(({ to }) => to)].map((from, at) => side.slice(from, movable[at]?.from));
  const hasOwnQuestion = around.some((text) => withoutTags(text) !== '' || /<img/i.test(text));
  const parts = movable.map(({ opening, summary, content }) => {
    const [isLabel, hint] = (hasOwnQuestion && LABEL.exec(withoutTags(summary))) || [];
    if (!isLabel) return { shown: summary && `${opening}${summary}</details>`, folded: content };
    return { shown: '', folded: hint ? `<div>${withoutTags(summary)}</div>\n${content}` : content };
  });
  return {
    shown: around.map((text, at) => text + (parts[at] ? parts[at].shown || ' ' : '')).join(''),
    folded: parts.map(({ folded }) => folded),
    hasUnmovedCollapsible: movable.length < folds.length,
  };
}

/** Such a summary would label nothing once its content has moved. Any other summary is part of the question. */
const LABEL =
  /^\P{L}{0,9}(?:(?:click|tap|to|for|show|see|view|reveal|the|a) ){0,5}(?:answer|solution|spoiler|reveal|(hint|tip|explanation|note|example|detail|more))s?\P{L}{0,9}$/iu;

const withoutTags = (html: string): string => html.replaceAll(/<[^<>]*>/g, '').trim();

interface Fold {
  readonly from: number;
  readonly to: number;
  readonly opening: string;
  /** With its tags. */
  readonly summary: string;
  readonly content: string;
}

/** Code, comments and scripts are matched only to skip the tags inside them. */
const TOKEN =
  /(```|~~~)[^]*?\1|`[^`\n]+`|<!--[^]*?(?:-->|$)|<script\b[^]*?(?:<\/script>|$)|\{\{c[\d,]+::|\}\}|<\/?details(?:\s[^<>]*)?>/gi;

/** Only the outermost folds, and none inside a cloze deletion, which hides them already. */
function foldsIn(side: string): readonly Fold[] {
  const folds: Fold[] = [];
  let from = 0;
  let opening = '';
  let depth = 0;
  let gaps = 0;
  for (const { 0: token, index } of side.matchAll(TOKEN)) {
    if (token.startsWith('{{')) gaps++;
    else if (token === '}}') gaps = Math.max(0, gaps - 1);
    else if (/^<details/i.test(token)) {
      if (depth > 0) depth++;
      else if (gaps === 0 && opensFold(token)) [from, opening, depth] = [index, token, 1];
    } else if (token.startsWith('</') && depth > 0 && --depth === 0) {
      folds.push({ from, to: index + token.length, opening, ...partsOf(side.slice(from + opening.length, index)) });
    }
  }
  // A browser closes a fold at the end of the side, but a question may also just mention the tag.
  const unclosed = depth > 0 && partsOf(side.slice(from + opening.length));
  if (unclosed && unclosed.summary) folds.push({ from, to: side.length, opening, ...unclosed });
  return folds.filter(({ content }) => withoutTags(content) !== '' || /<img/i.test(content));
}

/** The layout of an Anki card has dealt with its template's own folds. */
function opensFold(tag: string): boolean {
  const [element] = parseHtml(`${tag}</details>`);
  return typeof element === 'object' && isClosedDetails(element) && !(TEMPLATE_ATTRIBUTE in element.attributes);
}

function partsOf(inside: string): Pick<Fold, 'summary' | 'content'> {
  const from = inside.search(/<summary[\s>]/i);
  const end = inside.search(/<\/summary\s*>/i);
  if (from < 0 || end < from || /<details/i.test(inside.slice(0, from))) return { summary: '', content: inside };
  const to = inside.indexOf('>', end) + 1;
  return { summary: inside.slice(from, to), content: inside.slice(0, from) + inside.slice(to) };
}
