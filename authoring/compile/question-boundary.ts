/**
 * A full stop may belong to an abbreviation, so a sentence only counts as new if it opens as questions and tasks do. The
 * app must not import this, because Safari can't parse a lookbehind before 16.4.
 */
export const QUESTION_BOUNDARY_PATTERN = new RegExp(
  String.raw`(?<!\b(?:Dr|Mrs?|Ms|vs|cf|e\.g|i\.e))[.?!]”? (?=\**(?:` +
    'What|Which|Who|Whom|Whose|When|Where|Why|How|Is|Are|Was|Were|Do|Does|Did|Has|Can|Could|Should|Would|' +
    'About|After|At|By|For|From|If|In|On|To|Under|Up|With|Choose|Match|Order|Pick|Put|Select|Tap)[ ,’*])',
  'g',
);
