/** Before the first verdict, the learner can guess how many faults it takes to lose data. The guess ignores lost zones. */
import type { JSX } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import { MAX_SEARCH_FAULTS } from '#optional/design/rules/faults.ts';
import type { DesignModel, DesignQuestion, SettingValues } from '#optional/design/rules/model.ts';
import { countFindingFaults } from '#optional/design/rules/risks.ts';
import { AnsweredOptions } from '#view/ui/answers/answered-options.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { formatFaultCount } from './finding-text.ts';
import type { DesignVisit } from './design-visit.ts';

/** The guess that means "more faults than the search tries". */
const BEYOND_SEARCH_LIMIT = MAX_SEARCH_FAULTS + 1;
const formatGuess = (faults: number): string =>
  faults === BEYOND_SEARCH_LIMIT ? `more than ${formatFaultCount(MAX_SEARCH_FAULTS)}` : formatFaultCount(faults);

/** Zero comes last, so that pressing the 1 key means one fault. */
const guessOptions = [...Array.from({ length: BEYOND_SEARCH_LIMIT }, (_, index) => index + 1), 0].map((faults) => ({
  id: String(faults),
  text: faults === 0 ? 'No fault at all' : capitalise(formatGuess(faults)),
}));

const formatZoneClause = ({ faults }: DesignModel): string =>
  faults.includes('lostZone') ? ', if no zone is lost' : '';

interface FaultCountGuessProps {
  readonly model: DesignModel;
  readonly settings: SettingValues;
  readonly onGuess: (faults: number) => void;
}

export function FaultCountGuess({ model, settings, onGuess }: FaultCountGuessProps): JSX.Element | null {
  const question = findQuestionToGuess(model, settings);
  if (!question) return null;
  return (
    <div class="stack">
      <p class="kicker">Guess first if you like</p>
      <p class="ask">
        How many faults does it take to {question.effect}
        {formatZoneClause(model)}?
      </p>
      <AnswerButtons options={guessOptions} onTap={(id) => onGuess(Number(id))} />
    </div>
  );
}

interface GuessFeedbackProps {
  readonly model: DesignModel;
  readonly visit: DesignVisit;
  readonly answers: readonly DesignAnswer[];
}

export function GuessFeedback(props: GuessFeedbackProps): JSX.Element | null {
  const result = gradeGuess(props);
  if (!result) return null;
  const { text, why, isRight } = result;
  return <AnsweredOptions options={[{ id: text, text, why }]} chosen={[text]} right={isRight ? [text] : []} />;
}

export function buildGuessAnnouncement(props: GuessFeedbackProps): string {
  const result = gradeGuess(props);
  return result ? `${result.isRight ? 'Correct' : 'Wrong'}: ${result.text} ${result.why}` : '';
}

/** Returns `null` if the learner didn't guess, or if the search hasn't answered the question that they guessed at. */
function gradeGuess({
  model,
  visit: { guess, setUp },
  answers,
}: GuessFeedbackProps): { text: string; why: string; isRight: boolean } | null {
  if (guess === undefined) return null;
  const guessedQuestion = findQuestionToGuess(model, setUp.settings);
  const answer = answers.find(({ question }) => question.id === guessedQuestion?.id);
  if (!answer) return null;
  // If the search found no run, this count equals `BEYOND_SEARCH_LIMIT`.
  const faultCount = countFindingFaults(answer.servers);
  const searchResult = answer.servers
    ? `In the model, it takes ${formatGuess(faultCount)}`
    : `With up to ${formatFaultCount(MAX_SEARCH_FAULTS)}, the search found no way`;
  const why = `${searchResult} to ${answer.question.effect}${answer.zone ? formatZoneClause(model) : ''}.`;
  return { text: `You guessed ${formatGuess(guess)}.`, why, isRight: guess === faultCount };
}

/** Returns the first data-loss question that applies to these settings. It isn't always the one in the headline. */
function findQuestionToGuess(model: DesignModel, settings: SettingValues): DesignQuestion | undefined {
  const searches = model.refusal?.(settings) ? {} : model.searches(settings);
  return model.questions.find(({ id, severity }) => severity === 'loss' && Object.hasOwn(searches, id));
}
