/** Turns a question as it is written into the items that learners are asked: itself, and its twin if it has one. */
import { failed, ok, type Result } from '#base/result.ts';
import type { WrittenItem, WrittenNumeric, WrittenSingle } from '#content/check-file.ts';
import type { Item, ItemOf } from '#content/item.ts';
import { plainText } from '#content/markup.ts';
import { withUnit } from '#content/with-unit.ts';
import { issueAt, partAt, type ContentIssue, type Located } from '../issue.ts';
import { decidedOptions } from './decided-answers.ts';
import type { RunSimulation } from './simulated-runs.ts';

type Twinned = ItemOf<'single' | 'numeric'>;
type ChangedFact = Pick<
  NonNullable<WrittenNumeric['twin']>,
  'id' | 'rev' | 'revReason' | 'fact' | 'instead' | 'solution'
>;
type Items = Result<readonly Located<Item>[], ContentIssue>;

export function itemsFrom(written: Located<WrittenItem>, runSimulation: RunSimulation): Items {
  const { value } = written;
  if (value.kind === 'single') return singlesFrom({ ...written, value }, runSimulation);
  if (value.kind === 'numeric') return numericsFrom({ ...written, value });
  return ok([{ ...written, value }]);
}

function singlesFrom(written: Located<WrittenSingle>, runSimulation: RunSimulation): Items {
  const { twin, decidedBy, ...rest } = written.value;
  const options = decidedOptions(rest.options, decidedBy, runSimulation);
  if (!options.ok) return failed(issueAt(written, 'options', options.error));
  const first = { ...rest, options: options.value };
  if (!twin) return ok([{ ...written, value: first }]);

  const ids = first.options.map(({ id }) => id);
  if (Object.keys(twin.whys).toSorted().join() !== ids.toSorted().join())
    return failed(issueAt(written, 'twin.whys', `it needs a reason for each of ${ids.join(', ')}, and no other`));
  if ((twin.right === undefined) === (twin.decidedBy === undefined))
    return failed(issueAt(written, 'twin', 'a twin has either right or decidedBy'));
  const explained = rest.options.map(({ id, text, said, unsaid }) => ({
    id,
    text,
    why: twin.whys[id] ?? '',
    ...(twin.decidedBy ? { said, unsaid } : { isRight: id === twin.right }),
  }));
  const twinOptions = decidedOptions(explained, twin.decidedBy, runSimulation);
  if (!twinOptions.ok) return failed(issueAt(written, 'twin.decidedBy', twinOptions.error));
  return paired(written, first, { ...first, options: twinOptions.value }, twin);
}

function numericsFrom(written: Located<WrittenNumeric>): Items {
  const { twin, ...first } = written.value;
  if (!twin) return ok([{ ...written, value: first }]);
  const { answer, why, traps } = twin;
  if (Math.abs(answer - first.answer) <= 2 * first.tolerance)
    return failed(issueAt(written, 'twin.answer', 'no number may be right for both twins'));
  return paired(written, first, { ...first, answer, why, traps }, twin);
}

/** `answered` is the first item with the answers of its twin. */
function paired(written: Located<unknown>, first: Twinned, answered: Twinned, change: ChangedFact): Items {
  const { id, rev, revReason, fact, instead, solution } = change;
  const around = first.prompt.split(fact);
  if (around.length !== 2)
    return failed(issueAt(written, 'twin.fact', `it must stand in the prompt once, not ${around.length - 1} times`));
  if (plainText(fact) === plainText(instead)) return failed(issueAt(written, 'twin.instead', 'it changes nothing'));
  const second = { ...answered, id, rev, revReason, prompt: around.join(instead), solution };
  if (answerOf(first) === answerOf(second))
    return failed(issueAt(written, 'twin', `both twins have the answer “${answerOf(first)}”`));
  return ok([
    { ...written, value: { ...first, twin: { id, fact, instead, answer: answerOf(second) } } },
    partAt(written, 'twin', {
      ...second,
      twin: { id: first.id, fact: instead, instead: fact, answer: answerOf(first) },
    }),
  ]);
}

function answerOf(item: Twinned): string {
  if (item.kind === 'numeric') return withUnit(item.answer.toLocaleString('en'), item.unit);
  return item.options.find(({ isRight }) => isRight)?.text ?? '';
}
