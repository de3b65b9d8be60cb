import { tagWalkCases } from './walk.ts';

/** The pages with the most code of their own, plus a URL that doesn't exist. They have every kind of form field. */
const mainPaths = [
  '',
  'learn/5.1/two-machines-is-enough/',
  'check/5.1/',
  'review/',
  'cards/',
  'cards/import/',
  'puzzles/charged-or-not/',
  'lab/',
  'design/retry/',
  'you/settings/',
  'no-such-page/',
];

const otherPaths = [
  'learn/',
  'learn/records/',
  'learn/records/cut-leader/',
  'learn/5.1/',
  'learn/5.2/',
  'learn/5.1/two-machines-is-enough/summary/',
  'revise/5.1/',
  'quiz/raft/',
  'exam/',
  'practise/',
  'practise/questions/',
  'practise/mixed/',
  'cards/cram/',
  'practise/drills/compare-vectors/',
  'puzzles/',
  'design/',
  'design/retry/run/',
  'outages/twilio-2013/',
  'outages/',
  'outages/zalando-2019/',
  'minutes/',
  'concepts/',
  'concepts/raft/',
  'concepts/raft/explain/',
  'concepts/uncertainty/',
  'reference/raft/',
  'questions/',
  'questions/cases/',
  'questions/review/',
  'search/',
  'search/?q=clock',
  'you/',
  'you/notes/',
  'you/record/',
  'you/finished/',
  'you/sync/',
  'you/sources/',
];

/** At least one URL path for each of the app's routes, in two groups. The long suite only visits the first. */
export const routeGroups = tagWalkCases(
  [
    { name: 'the main pages', paths: mainPaths },
    { name: 'the other pages', paths: otherPaths },
  ],
  () => ['pages'],
);
