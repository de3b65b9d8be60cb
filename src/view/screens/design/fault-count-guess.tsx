/** Before the first verdict, the learner can guess how many faults it takes to lose data. The guess ignores lost zones. */
import type { JSX } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import { MAX_SEARCH_FAULTS } from '#simulation/design/faults.ts';
import type { DesignModel, DesignQuestion, SettingValues } from '#simulation/design/model.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';
import { AnsweredOptions } from '#view/ui/answers/answered-options.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { formatFaultCount } from './finding-text.ts';
import type { DesignVisit } from './design-visit.ts';

const MORE = MAX_SEARCH_FAULTS + 1;
const guessWords = (faults: number): string =>
  faults === MORE ? `more than ${formatFaultCount(MAX_SEARCH_FAULTS)}` : formatFaultCount(faults);

/** Zero comes last, so that the key 1 means one fault. */
const options = [...Array.from({ length: MORE }, (_, index) => index + 1), 0].map((faults) => ({
  id: String(faults),
  text: faults === 0 ? 'No fault at all' : capitalise(guessWords(faults)),
}));

const zoneClause = ({ faults }: DesignModel): string => (faults.includes('lostZone') ? ', if no zone is lost' : '');

interface GuessProps {
  readonly model: DesignModel;
  readonly settings: SettingValues;
  readonly onGuess: (faults: number) => void;
}

export function FaultCountGuess({ model, settings, onGuess }: GuessProps): JSX.Element | null {
  const question = guessedQuestion(model, settings);
  if (!question) return null;
  return (
    <div class="stack">
      <p class="kicker">Guess first if you like</p>
      <p class="ask">
        How many faults does it take to {question.effect}
        {zoneClause(model)}?
      </p>
      <AnswerButtons options={options} onTap={(id) => onGuess(Number(id))} />
    </div>
  );
}

interface Guessed {
  readonly model: DesignModel;
  readonly visit: DesignVisit;
  readonly answers: readonly DesignAnswer[];
}

export function GuessFeedback(props: Guessed): JSX.Element | null {
  const result = guessResult(props);
  if (!result) return null;
  const { text, why, isRight } = result;
  return <AnsweredOptions options={[{ id: text, text, why }]} chosen={[text]} right={isRight ? [text] : []} />;
}

export function buildGuessAnnouncement(props: Guessed): string {
  const result = guessResult(props);
  return result ? `${result.isRight ? 'Correct' : 'Wrong'}: ${result.text} ${result.why}` : '';
}

function guessResult({
  model,
  visit: { guess, setUp },
  answers,
}: Guessed): { text: string; why: string; isRight: boolean } | null {
  if (guess === undefined) return null;
  const asked = guessedQuestion(model, setUp.settings);
  const answer = answers.find(({ question }) => question.id === asked?.id);
  if (!answer) return null;
  const count = countFindingFaults(answer.servers);
  const found = answer.servers
    ? `In the model, it takes ${guessWords(count)}`
    : `With up to ${formatFaultCount(MAX_SEARCH_FAULTS)}, the search found no way`;
  const why = `${found} to ${answer.question.effect}${answer.zone ? zoneClause(model) : ''}.`;
  return { text: `You guessed ${guessWords(guess)}.`, why, isRight: guess === count };
}

/** The first kind of loss that these settings can have, which isn't always the one in the headline. */
function guessedQuestion(model: DesignModel, settings: SettingValues): DesignQuestion | undefined {
  const searches = model.refusal?.(settings) ? {} : model.searches(settings);
  return model.questions.find(({ id, severity }) => severity === 'loss' && Object.hasOwn(searches, id));
}
