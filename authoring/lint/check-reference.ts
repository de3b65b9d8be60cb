/**
 * Reports a reference to an unknown ID. The issue suggests the ID that was probably meant, and says where to define a
 * new one.
 */
import { issueAt, withRemedy, type ContentIssue, type Located } from '../issue.ts';
import { findNearestWord } from '../parse/nearest-word.ts';
import { joinWithOr, quoteValue } from '#authoring/parse/describe-schema.ts';

type IdLookup = ReadonlySet<string> | ReadonlyMap<string, unknown>;

const MAX_SUGGESTED_IDS = 12;

/** Keyed by the `noun` that's passed to `checkReference`. */
const DEFINITION_HINTS: Readonly<Record<string, string>> = {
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

/**
 * Returns an issue if `id` isn't in `validIds`. An undefined `id` is an omitted optional key, so it passes. `noun`
 * completes the message "there is no <noun> <id>".
 */
export function checkReference(
  located: Located<unknown>,
  path: string,
  id: string | undefined,
  validIds: IdLookup,
  noun: string,
): readonly ContentIssue[] {
  if (id === undefined || validIds.has(id)) return [];
  const remedy = [suggestId(id, [...validIds.keys()]), DEFINITION_HINTS[noun]].filter(Boolean).join(' ');
  return withRemedy(remedy || undefined, [issueAt(located, path, `there is no ${noun} ${id}`)]);
}

/** Runs `checkReference` on each ID. In `path`, `[]` is a placeholder for the ID's index, as in `books[].source`. */
export function checkReferenceList(
  located: Located<unknown>,
  path: string,
  ids: readonly string[],
  validIds: IdLookup,
  noun: string,
): readonly ContentIssue[] {
  return ids.flatMap((id, index) => checkReference(located, path.replace('[]', `[${index}]`), id, validIds, noun));
}

/** Returns a sentence that suggests the closest valid ID, or else lists them all if there are only a few. */
function suggestId(id: string, validIds: readonly string[]): string | undefined {
  // If `id` is `<section>#<step>` and that section has valid IDs, only compare their step parts, because the shared
  // prefix would make them all look similar.
  const sectionPrefix = `${id.split('#')[0]}#`;
  const prefix = validIds.some((validId) => validId.startsWith(sectionPrefix)) ? sectionPrefix : '';
  const candidates = validIds
    .filter((validId) => validId.startsWith(prefix))
    .map((validId) => validId.slice(prefix.length));
  const nearest = findNearestWord(id.slice(prefix.length), candidates);
  if (nearest !== undefined) return `Did you mean ${quoteValue(prefix + nearest)}?`;
  return candidates.length > 0 && candidates.length <= MAX_SUGGESTED_IDS
    ? `You can use ${joinWithOr(candidates.map(quoteValue))}.`
    : undefined;
}
