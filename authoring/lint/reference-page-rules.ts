import type { RuleHarm, ReferencePage } from '#content/reference/reference-page.ts';
import { markAsFlaw, type ContentIssue, type Located, issueAt, issueIf, locateChild } from '../issue.ts';
import { loadedProtocols } from '../loaded-protocols.ts';
import type { LintIndex, LintRule } from './lint-index.ts';
import { checkDuplicateIds } from './id-rules.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';

/**
 * A page to look up a protocol belongs to one that the lab can run. It says what goes wrong without each rule that the
 * lab can switch off, and everything that it refers to exists.
 */
export const checkReferencePages: LintRule = ({ referencePages }, known) =>
  referencePages.flatMap((page) => {
    const { protocol } = page.value;
    const entry = loadedProtocols.get(protocol);
    const isMisnamed = !page.file.endsWith(`/${protocol}.json`);
    return [
      ...markAsFlaw(issueIf(isMisnamed, page, 'protocol', `the file of this page must be called ${protocol}.json`)),
      ...(entry
        ? harmIssues(page, Object.keys(entry.brokenRules))
        : [issueAt(page, 'protocol', `there is no protocol ${protocol} in the catalog`)]),
      ...referenceIssues(page, known),
    ];
  });

function harmIssues(page: Located<ReferencePage>, breakable: readonly string[]): readonly ContentIssue[] {
  const shown = harmsOf(page).flatMap((harm) => (harm.value.broken === undefined ? [] : [harm]));
  const rules = new Set(shown.map(({ value }) => value.broken));
  return [
    ...shown.flatMap((harm) => checkReference(harm, 'broken', harm.value.broken ?? '', new Set(breakable), 'rule')),
    ...markAsFlaw(
      breakable
        .filter((rule) => !rules.has(rule))
        .map((rule) => issueAt(page, '', `it does not say what goes wrong with ${rule}, which the lab can show`)),
    ),
  ];
}

function harmsOf(page: Located<ReferencePage>): readonly Located<RuleHarm>[] {
  const { state, rules } = page.value;
  return [
    ...state.flatMap(({ keeps }, group) =>
      keeps.map(({ ifLost }, index) => locateChild(page, `state[${group}].keeps[${index}].ifLost`, ifLost)),
    ),
    ...rules.flatMap((each, group) =>
      each.rules.flatMap(({ without }, index) =>
        without ? [locateChild(page, `rules[${group}].rules[${index}].without`, without)] : [],
      ),
    ),
  ];
}

function referenceIssues(page: Located<ReferencePage>, known: LintIndex): readonly ContentIssue[] {
  const { sections, concepts, rules } = page.value;
  return [
    ...checkReferenceList(page, 'sections[]', sections, known.sections, 'section'),
    ...checkReferenceList(page, 'concepts[]', concepts, known.concepts, 'concept'),
    ...rules.flatMap((each, group) =>
      each.rules.flatMap(({ from }, index) =>
        checkReference(page, `rules[${group}].rules[${index}].from.source`, from.source, known.sources, 'source'),
      ),
    ),
    ...checkDuplicateIds(
      page,
      'rules',
      rules.flatMap((each) => each.rules),
    ),
  ];
}
