import type { RuleHarm, ReferencePage } from '#content/reference/reference-page.ts';
import { markAsFlaw, type ContentIssue, type Located, issueAt, issueIf, locateChild } from '../issue.ts';
import { loadedProtocols } from '../loaded-protocols.ts';
import type { LintIndex, LintRule } from './lint-index.ts';
import { checkDuplicateIds } from './id-rules.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';

/**
 * Checks that each reference page describes a protocol that the lab can run, that it says what goes wrong without each
 * rule that the lab can turn off, and that everything it refers to exists.
 */
export const checkReferencePages: LintRule = ({ referencePages }, lintIndex) =>
  referencePages.flatMap((page) => {
    const { protocol } = page.value;
    const protocolEntry = loadedProtocols.get(protocol);
    const isMisnamed = !page.file.endsWith(`/${protocol}.json`);
    return [
      ...markAsFlaw(issueIf(isMisnamed, page, 'protocol', `the file of this page must be called ${protocol}.json`)),
      ...(protocolEntry
        ? checkHarms(page, Object.keys(protocolEntry.brokenRules))
        : [issueAt(page, 'protocol', `there is no protocol ${protocol} in the catalog`)]),
      ...checkPageReferences(page, lintIndex),
    ];
  });

/**
 * A harm describes what goes wrong without a rule or a piece of state. Its `broken` key, if any, must name a rule that
 * the lab can turn off, and every such rule needs a harm.
 */
function checkHarms(page: Located<ReferencePage>, breakableRuleIds: readonly string[]): readonly ContentIssue[] {
  const labHarms = listHarms(page).flatMap((harm) => (harm.value.broken === undefined ? [] : [harm]));
  const explainedRuleIds = new Set(labHarms.map(({ value }) => value.broken));
  return [
    ...labHarms.flatMap((harm) =>
      checkReference(harm, 'broken', harm.value.broken ?? '', new Set(breakableRuleIds), 'rule'),
    ),
    ...markAsFlaw(
      breakableRuleIds
        .filter((ruleId) => !explainedRuleIds.has(ruleId))
        .map((ruleId) => issueAt(page, '', `it does not say what goes wrong with ${ruleId}, which the lab can show`)),
    ),
  ];
}

/** Lists the page's descriptions of what goes wrong if a piece of state is lost or a rule is removed. */
function listHarms(page: Located<ReferencePage>): readonly Located<RuleHarm>[] {
  const { state, rules } = page.value;
  return [
    ...state.flatMap(({ keeps }, groupIndex) =>
      keeps.map(({ ifLost }, index) => locateChild(page, `state[${groupIndex}].keeps[${index}].ifLost`, ifLost)),
    ),
    ...rules.flatMap((group, groupIndex) =>
      group.rules.flatMap(({ without }, index) =>
        without ? [locateChild(page, `rules[${groupIndex}].rules[${index}].without`, without)] : [],
      ),
    ),
  ];
}

function checkPageReferences(page: Located<ReferencePage>, lintIndex: LintIndex): readonly ContentIssue[] {
  const { sections, concepts, rules } = page.value;
  return [
    ...checkReferenceList(page, 'sections[]', sections, lintIndex.sections, 'section'),
    ...checkReferenceList(page, 'concepts[]', concepts, lintIndex.concepts, 'concept'),
    ...rules.flatMap((group, groupIndex) =>
      group.rules.flatMap(({ from }, index) =>
        checkReference(
          page,
          `rules[${groupIndex}].rules[${index}].from.source`,
          from.source,
          lintIndex.sources,
          'source',
        ),
      ),
    ),
    ...checkDuplicateIds(
      page,
      'rules',
      rules.flatMap((group) => group.rules),
    ),
  ];
}
