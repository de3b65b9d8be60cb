/** Turns a question as it is written into the items that learners are asked: itself, and its twin if it has one. */
import { failed, ok, type Result } from '#base/result.ts';
import type { SourceItem, SourceNumericItem, SourceSingleItem } from '#content/questions/check-file.ts';
import type { Item, ItemOf, Twin } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { Picture, PictureChange } from '#content/figures/picture.ts';
import { appendUnit } from '#content/questions/append-unit.ts';
import { issueAt, locateChild, type ContentIssue, type Located } from '../issue.ts';
import { findPictureChangeErrors } from '../pictures/change-errors.ts';
import { comparePictures } from '../pictures/difference.ts';
import { resolveCorrectOptions } from './resolve-options.ts';
import type { RunSimulation } from './expand-runs.ts';

type Twinned = ItemOf<'single' | 'numeric'>;
type ChangedFact = Pick<
  NonNullable<SourceNumericItem['twin']>,
  'id' | 'rev' | 'revReason' | 'fact' | 'instead' | 'picture' | 'idea' | 'teaches' | 'card' | 'solution'
>;
type Solved<Written> = Omit<Written, 'solution'> & Pick<Item, 'solution'>;
type WrittenPicture = NonNullable<ChangedFact['picture']>;
type Items = Result<readonly Located<Item>[], ContentIssue>;

export function expandTwins(written: Located<SourceItem>, runSimulation: RunSimulation): Items {
  const { value } = written;
  if (value.kind !== 'single' && value.kind !== 'numeric') return ok([{ ...written, value }]);
  const solved = solutionOf(value.picture, value.solution);
  if (!solved.ok) return failed(issueAt(written, 'solution.picture', solved.error));
  const solution = solved.value;
  if (value.kind === 'single') return singlesFrom({ ...written, value: { ...value, solution } }, runSimulation);
  return numericsFrom({ ...written, value: { ...value, solution } });
}

function singlesFrom(written: Located<Solved<SourceSingleItem>>, runSimulation: RunSimulation): Items {
  const { twin, decidedBy, ...rest } = written.value;
  const options = resolveCorrectOptions(rest.options, decidedBy, runSimulation);
  if (!options.ok) return failed(issueAt(written, 'options', options.error));
  const first = { ...rest, options: options.value };
  if (!twin) return ok([{ ...written, value: first }]);

  const ids = first.options.map(({ id }) => id);
  if (Object.keys(twin.whys).toSorted().join() !== ids.toSorted().join()) {
    return failed(issueAt(written, 'twin.whys', `it needs a reason for each of ${ids.join(', ')}, and no other`));
  }
  if ((twin.right === undefined) === (twin.decidedBy === undefined)) {
    return failed(issueAt(written, 'twin', 'a twin has either right or decidedBy'));
  }
  const explained = rest.options.map(({ id, text, said, unsaid }) => ({
    id,
    text,
    why: twin.whys[id] ?? '',
    ...(twin.decidedBy ? { said, unsaid } : { isRight: id === twin.right }),
  }));
  const twinOptions = resolveCorrectOptions(explained, twin.decidedBy, runSimulation);
  if (!twinOptions.ok) return failed(issueAt(written, 'twin.decidedBy', twinOptions.error));
  return paired(written, first, { ...first, options: twinOptions.value }, twin);
}

function numericsFrom(written: Located<Solved<SourceNumericItem>>): Items {
  const { twin, ...first } = written.value;
  if (!twin) return ok([{ ...written, value: first }]);
  const { answer, why, traps } = twin;
  if (Math.abs(answer - first.answer) <= 2 * first.tolerance) {
    return failed(issueAt(written, 'twin.answer', 'no number may be right for both twins'));
  }
  return paired(written, first, { ...first, answer, why, traps }, twin);
}

/** `answered` is the first item with the answers of its twin. */
function paired(written: Located<unknown>, first: Twinned, answered: Twinned, change: ChangedFact): Items {
  const { id, rev, revReason, fact, instead } = change;
  const { idea = first.idea, teaches = first.teaches, card = first.card } = change;
  const words = wordsOfTwin(written, first, change);
  if (!words.ok) return words;
  const drawn = pictureOfTwin(first.picture, change.picture);
  if (!drawn.ok) return failed(issueAt(written, 'twin.picture', drawn.error));
  const solved = solutionOf(drawn.value, change.solution);
  if (!solved.ok) return failed(issueAt(written, 'twin.solution.picture', solved.error));
  const second = {
    ...answered,
    ...words.value,
    picture: drawn.value,
    id,
    rev,
    revReason,
    idea,
    teaches,
    card,
    solution: solved.value,
  };
  if (answerOf(first) === answerOf(second)) {
    return failed(issueAt(written, 'twin', `both twins have the answer “${answerOf(first)}”`));
  }
  const asTwin = (item: Twinned, asked: Twinned): Twin => ({
    id: item.id,
    ...(change.picture && asked.picture && item.picture && comparePictures(asked.picture, item.picture)),
    answer: answerOf(item),
  });
  return ok([
    { ...written, value: { ...first, twin: { ...asTwin(second, first), fact, instead } } },
    locateChild(written, 'twin', { ...second, twin: { ...asTwin(first, second), fact: instead, instead: fact } }),
  ]);
}

function wordsOfTwin(
  written: Located<unknown>,
  { text, prompt }: Twinned,
  { fact, instead, picture }: ChangedFact,
): Result<Pick<Item, 'text' | 'prompt'>, ContentIssue> {
  if (picture && fact === undefined && instead === undefined) return ok({ text, prompt });
  if (fact === undefined || instead === undefined) {
    return failed(issueAt(written, 'twin', 'a twin has fact and instead, or a picture, or all three'));
  }
  const inText = text?.split(fact);
  const inPrompt = prompt.split(fact);
  const times = (inText?.length ?? 1) + inPrompt.length - 2;
  const where = text === undefined ? 'the prompt' : 'the text or the prompt';
  if (times !== 1) return failed(issueAt(written, 'twin.fact', `it must stand in ${where} once, not ${times} times`));
  if (markupToPlainText(fact) === markupToPlainText(instead))
    return failed(issueAt(written, 'twin.instead', 'it changes nothing'));
  return ok({ text: inText?.join(instead), prompt: inPrompt.join(instead) });
}

function pictureOfTwin(
  first: Picture | undefined,
  change: ChangedFact['picture'],
): Result<Picture | undefined, string> {
  if (!change) return ok(first);
  if (!first) return failed('the question has no picture that its twin could change');
  return isWhole(change) ? ifDifferent(first, change) : withChange(first, change);
}

function solutionOf(asked: Picture | undefined, solution: ChangedFact['solution']): Result<Item['solution'], string> {
  if (!solution) return ok(undefined);
  const { picture } = solution;
  if (!picture || isWhole(picture)) return ok({ ...solution, picture });
  if (!asked) return failed('the question has no picture that its solution could change');
  // The solution takes the place of the question's picture, so a listener still needs the facts from it.
  const marked = withChange(asked, { ...picture, meaning: `${asked.meaning} ${picture.meaning}` });
  return marked.ok ? ok({ ...solution, picture: marked.value }) : marked;
}

const isWhole = (picture: WrittenPicture): picture is Picture =>
  picture.kind !== undefined && picture.kind !== 'change';

function withChange(first: Picture, change: PictureChange): Result<Picture, string> {
  const errors = findPictureChangeErrors(first, change);
  return errors.length > 0
    ? failed(errors.join('; '))
    : ifDifferent(first, applyPictureChange(first, change) as Picture);
}

function ifDifferent(first: Picture, second: Picture): Result<Picture, string> {
  const isSame = JSON.stringify(first) === JSON.stringify({ ...second, meaning: first.meaning });
  return isSame ? failed('it changes nothing that can be seen') : ok(second);
}

function answerOf(item: Twinned): string {
  if (item.kind === 'numeric') return appendUnit(item.answer.toLocaleString('en'), item.unit);
  return item.options.find(({ isRight }) => isRight)?.text ?? '';
}
