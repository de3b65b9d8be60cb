/** Reports an id that refers to nothing, with the id that was probably meant or the place to define it. */
import { issueAt, withRemedy, type ContentIssue, type Located } from '../issue.ts';
import { findNearestWord } from '../parse/nearest-word.ts';
import { joinWithOr, quoteValue } from '#authoring/parse/describe-schema.ts';

type Lookup = ReadonlySet<string> | ReadonlyMap<string, unknown>;

const MOST_LISTED = 12;

const howToDefine: Readonly<Record<string, string>> = {
  module: 'A new module needs a folder in modules/ with a module.json.',
  section: 'A new section goes in its module’s sections/ folder.',
  'section with the id': 'A new section goes in the sections/ folder next to this file.',
  card: 'A new card goes in a file in its module’s cards/ folder.',
  'card taught in this section named': 'The card’s "paragraph" has to name a step of this section.',
  concept: 'A new concept goes in a file in concepts/.',
  source: 'A new source goes in a file in sources/.',
  question: 'A new question to ask goes in questions.json.',
  paragraph: 'A step is named as section-id#step-id.',
  'objective of the module named': 'A new objective goes in "objectives" in module.json.',
  'topic in the module’s covers named': 'A new topic goes in "covers" in module.json.',
};

export function checkReference(
  located: Located<unknown>,
  path: string,
  id: string | undefined,
  among: Lookup,
  noun: string,
): readonly ContentIssue[] {
  if (id === undefined || among.has(id)) return [];
  const remedy = [suggestion(id, [...among.keys()]), howToDefine[noun]].filter(Boolean).join(' ');
  return withRemedy(remedy || undefined, [issueAt(located, path, `there is no ${noun} ${id}`)]);
}

/** In `path`, `[]` stands for the index of each id, as in `books[].source`. */
export function checkReferenceList(
  located: Located<unknown>,
  path: string,
  ids: readonly string[],
  among: Lookup,
  noun: string,
): readonly ContentIssue[] {
  return ids.flatMap((id, index) => checkReference(located, path.replace('[]', `[${index}]`), id, among, noun));
}

function suggestion(id: string, ids: readonly string[]): string | undefined {
  // The steps of one section share most of their reference, so only the part after the # is compared.
  const section = `${id.split('#')[0]}#`;
  const prefix = ids.some((each) => each.startsWith(section)) ? section : '';
  const names = ids.filter((each) => each.startsWith(prefix)).map((each) => each.slice(prefix.length));
  const nearest = findNearestWord(id.slice(prefix.length), names);
  if (nearest !== undefined) return `Did you mean ${quoteValue(prefix + nearest)}?`;
  return names.length > 0 && names.length <= MOST_LISTED
    ? `You can use ${joinWithOr(names.map(quoteValue))}.`
    : undefined;
}
