import { useState } from 'preact/hooks';
import type { WhatIf } from '#content/what-if.ts';
import { Prose } from '#figures/prose.tsx';
import { plainText } from '#content/markup.ts';
import { Button } from '#ui/controls/button.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { useEffect } from 'preact/hooks';
import type { LabModel } from './lab-model.ts';
import type { Asked } from './lab-state.ts';
import styles from './lab-screen.module.css';
import page from '#features/page/table-page.module.css';

interface WhatIfPartProps {
  readonly model: LabModel;
  readonly whatIfs: readonly WhatIf[];
  readonly hasMotion: boolean;
}

/** Questions about the protocol on the table. Each asks for a guess, and the cluster answers. */
export function WhatIfPart({ model, whatIfs, hasMotion }: WhatIfPartProps) {
  const { protocol } = model.settings.value;
  const asked = model.asked.value;
  const own = whatIfs.filter((whatIf) => whatIf.protocol === protocol);
  if (own.length === 0) return null;
  return (
    <>
      <div class={styles.questions} role="group" aria-label="What if?">
        {own.map((whatIf) => (
          <button
            key={whatIf.id}
            type="button"
            class={styles.question}
            aria-pressed={whatIf.id === asked?.whatIf.id}
            onClick={() => model.ask(whatIf)}
          >
            {whatIf.name}
          </button>
        ))}
      </div>
      {asked && <Question key={asked.whatIf.id} asked={asked} onGuess={(option) => model.guess(option, hasMotion)} />}
    </>
  );
}

function Question({ asked, onGuess }: { readonly asked: Asked; readonly onGuess: (option: string) => void }) {
  const { whatIf, guess, isAnswered } = asked;
  const isRight = guess === whatIf.answer;
  const chosen = whatIf.options.find(({ id }) => id === guess);
  const verdict = isRight ? 'You were right.' : `You said “${chosen?.text ?? ''}”, and that is not what happened.`;
  const [isSpoken, setSpoken] = useState(false);
  useEffect(() => {
    if (!isAnswered || isSpoken) return;
    setSpoken(true);
    announce(`${verdict} ${plainText(whatIf.why)}`);
  }, [isAnswered]);
  return (
    <div class={styles.asked}>
      {isAnswered ? (
        <p>
          <b>{verdict}</b> <Prose text={whatIf.why} />
        </p>
      ) : (
        <p>
          <Prose text={whatIf.ask} />
        </p>
      )}
      {guess === null && (
        <div class={page.actions}>
          {whatIf.options.map(({ id, text }) => (
            <Button key={id} onClick={() => onGuess(id)}>
              {text}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
