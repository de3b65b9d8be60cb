import { WithCode } from '#ui/text/with-code.tsx';
import type { Writing } from '#features/writing/use-writing.ts';
import type { FiledAlternative, HeldSetUp } from '#services/design-review/filed-set-up.ts';
import { nameOfSetUp, warningsAbout } from '#services/design-review/review-summary.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { Notice } from '#ui/layout/notice.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import styles from './design-review-screen.module.css';

/** The set-ups that a review holds. Their findings stand under the questions. */
export function ReviewSetUps({ setUps, review }: { readonly setUps: readonly HeldSetUp[]; readonly review: Writing }) {
  const remove = (setUp: HeldSetUp): void => {
    review.type(setUp.field, '');
    void review.save();
    announce(`Removed ${setUp.title} and its findings.`);
  };
  return (
    <section class="stack">
      <h3 class={styles.ask}>What it runs on</h3>
      {setUps
        .filter((setUp) => warningsAbout(setUp).length > 0)
        .map((setUp) => (
          <Notice key={setUp.field} tone="bad" actions={<Button href={href(setUp.path)}>Search it again</Button>}>
            <p>
              <strong>{nameOfSetUp(setUp, setUps)}:</strong> {warningsAbout(setUp).join(' ')}
            </p>
          </Notice>
        ))}
      {setUps.length === 0 ? (
        <p class="quiet">
          Enter the settings of its databases, locks and retries, and choose “Add to a review”. What can go wrong is
          then filed under the questions.
        </p>
      ) : (
        <Sheet tone="list">
          {setUps.map((setUp) => (
            <Disclosure key={setUp.field} summary={nameOfSetUp(setUp, setUps)}>
              <Lines texts={setUp.settings} />
              <h4>The limits of its answers</h4>
              <Lines texts={setUp.limits} />
              {setUp.advice?.map((alternative) => (
                <Alternative key={alternative.title} {...alternative} />
              ))}
              <div class="buttons even">
                <Button href={href(setUp.path)}>Open configuration</Button>
                <Button onClick={() => remove(setUp)}>Remove it</Button>
              </div>
            </Disclosure>
          ))}
        </Sheet>
      )}
      <Button href={href('/design/')}>Add a configuration</Button>
    </section>
  );
}

const Alternative = ({ title, details }: FiledAlternative) => (
  <Disclosure
    summary={
      <span>
        Compared with: <WithCode text={title} />
      </span>
    }
  >
    <Lines texts={details} />
  </Disclosure>
);

const Lines = ({ texts }: { readonly texts: readonly string[] }) => (
  <ul class="bullets">
    {texts.map((text) => (
      <li key={text}>
        <WithCode text={text} />
      </li>
    ))}
  </ul>
);
