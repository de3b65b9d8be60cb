/** What the page says about a set-up: the worst risk, the ranked answers, and the losses that the model cannot see. */
import type { ComponentChildren, JSX, Ref } from 'preact';
import type { SettingValues, SetUp } from '#design/model.ts';
import { findingPath } from '#design/paths.ts';
import { easiestFinding, worstRisk } from '#design/risks.ts';
import { UNSEEN_LOSSES, unseenLossesOf } from '#design/unseen-losses.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import { Notice } from '#ui/layout/notice.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { AddToReview } from './add-to-review.tsx';
import { CauseFold } from './cause-fold.tsx';
import { ruledOutWords } from './finding-words.ts';
import { guessedQuestion, guessVerdict, truthOfGuess } from './guess-row.tsx';
import type { Design } from './load-design.ts';
import { isBestOnList } from './no-alternative-words.ts';
import { RiskList } from './risk-list.tsx';
import type { DesignReport } from './use-design-report.ts';
import styles from './verdict.module.css';
import { afterTrying, afterUndo, type Visit } from './visit.ts';

interface VerdictProps {
  readonly design: Design;
  readonly visit: Visit;
  readonly report: DesignReport;
  /** The worst risk, or why there is no answer yet. */
  readonly headline: string;
  readonly headingRef: Ref<HTMLHeadingElement>;
  readonly onShow: (visit: Visit) => void;
  /** Whether the form stands beside the verdict. */
  readonly hasForm: boolean;
  readonly children: ComponentChildren;
}

const NO_OPERATIONS =
  'Ways of restarting, promoting or fencing a server are not compared, because the model cannot see all that they can lose.';

export function Verdict({ design, visit, report, headline, headingRef, onShow, hasForm, children }: VerdictProps) {
  const { setUp, tried } = visit;
  const found = report.answers;
  const worst = found && worstRisk(found.answers);
  const scope = worst && easiestFinding(worst) === worst.zone ? 'zone' : 'servers';
  const onTry = (title: string, settings: SettingValues): void => onShow(afterTrying(visit, title, settings));
  const lead = leadOf(design, visit, report);
  const [, first = headline, second] = /^(.*?\.) (.*)$/.exec(headline) ?? [];
  return (
    <div class={styles.verdict}>
      <h2 ref={headingRef} class={styles.headline}>
        {lead && (
          <span>
            <WithCode text={lead} />
          </span>
        )}{' '}
        {first} {second && <strong>{second}</strong>}
      </h2>
      {worst && <CauseFold {...{ design, setUp, report, onTry }} risk={{ question: worst.question.id, scope }} />}
      {tried.length > 0 && (
        <div class="buttons">
          <Button onClick={() => onShow(afterUndo(visit))}>Undo the change</Button>
        </div>
      )}
      {found && (
        <>
          {setUp.ruledOut.length > 0 && <p>{ruledOutWords(setUp)}</p>}
          <RiskList {...{ design, setUp, report }} answers={found.answers} hasZones={found.hasZones} onTry={onTry} />
          <UnseenLosses setUp={setUp} />
          {isBestOnList(design.page, setUp, report) && <p>No configuration on our list does better than this one.</p>}
          {worst && (
            <p class="quiet">
              Open a risk to compare it with other settings and placements.
              {design.model.settings.some(({ operating }) => operating) && ` ${NO_OPERATIONS}`}
            </p>
          )}
          <AddToReview {...{ design, setUp, report }} />
          {children}
        </>
      )}
      {!hasForm && (
        <Foot isOneRow>
          <div class={styles.actions}>
            <Button onClick={() => onShow({ ...visit, view: 'form' })}>Change settings</Button>
            {worst && (
              <Button
                variant="go"
                href={href(findingPath(design.model, setUp, { question: worst.question.id, scope }))}
              >
                Watch it happen
              </Button>
            )}
          </div>
        </Foot>
      )}
    </div>
  );
}

function UnseenLosses({ setUp }: { readonly setUp: SetUp }): JSX.Element | null {
  const losses = unseenLossesOf(setUp.model, setUp.settings);
  if (losses.length === 0) return null;
  return (
    <Notice tone="bad">
      <div class={`stack tight ${styles.unseen}`}>
        <h3>{UNSEEN_LOSSES}</h3>
        {losses.map((loss) => (
          <p key={loss}>
            <WithCode text={loss} />
          </p>
        ))}
      </div>
    </Notice>
  );
}

/** What has led to this verdict: a change that was tried, or a guess. */
function leadOf({ model }: Design, { setUp, tried, guess }: Visit, { answers }: DesignReport): string {
  const last = tried.at(-1);
  if (last) return `With the change “${last.title}”:`;
  const asked = guess === undefined ? undefined : guessedQuestion(model, setUp.settings);
  const answer = answers?.answers.find(({ question }) => question.id === asked?.id);
  return answer && guess !== undefined ? guessVerdict(guess, answer) + truthOfGuess(answer) : '';
}
