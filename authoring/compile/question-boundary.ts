/**
 * Matches the sentence break before a question or an instruction. A full stop may belong to an abbreviation, so the
 * lookbehind rejects common ones, such as `Dr.` and `e.g.`. The next word must be one that questions and instructions
 * typically start with, and may be wrapped in `*` for emphasis. The `g` flag makes `test` and `exec` stateful.
 *
 * The app must not import this file, because Safari before 16.4 can't parse a lookbehind.
 */
export const QUESTION_BOUNDARY_PATTERN = new RegExp(
  String.raw`(?<!\b(?:Dr|Mrs?|Ms|vs|cf|e\.g|i\.e))[.?!]”? (?=\**(?:` +
    'What|Which|Who|Whom|Whose|When|Where|Why|How|Is|Are|Was|Were|Do|Does|Did|Has|Can|Could|Should|Would|' +
    'About|After|At|By|For|From|If|In|On|To|Under|Up|With|Choose|Match|Order|Pick|Put|Select|Tap)[ ,’*])',
  'g',
);
