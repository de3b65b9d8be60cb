import type { VNode } from 'preact';
import { isDeeperStep } from '#progress/next-step.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import type { Day } from './read-day.ts';
import { bestWords } from './step-words.ts';
import css from './way-on.module.css';

/** A step of the day's plan on the main button of an ending. */
export interface WayOn {
  readonly label: string;
  readonly note?: string | undefined;
  readonly path: string;
}

const DONE: WayOn = { label: 'Done', path: '/' };

export function wayOn(day: Day | null, best = day?.plan.onward): WayOn {
  if (!day || !best) return DONE;
  const { title, kicker, action } = bestWords(day, best);
  if (!action) return DONE;
  const [label, path] = action;
  switch (best.kind) {
    case 'course': {
      const { step } = best;
      if (step.kind === 'check') return { label: title, note: `Module ${step.module.id}`, path };
      const size = `${isDeeperStep(step) ? 'Optional' : 'Next section'} · ${step.section.minutes} min`;
      return { label: title, note: step.isBegun ? 'Continue this section' : size, path };
    }
    case 'review': {
      // Beside a second button, the minutes do not fit on the same line.
      const [cards = label, minutes] = label.split(' · ');
      return { label: cards, note: minutes, path };
    }
    case 'retry':
      return { label: `Try check ${best.check.module.id} again`, path };
    case 'outage':
      return { label: 'Play this week’s outage', path };
    case 'practice':
      return { label: title, note: kicker, path };
    default:
      return { label, path };
  }
}

interface WayOnFootProps {
  readonly way: WayOn;
  /** Takes the place of the link if the step is taken on the page that is already open. */
  readonly onClick?: (() => void) | undefined;
}

export const WayOnFoot = ({ way, onClick }: WayOnFootProps): VNode => (
  <Foot isOneRow>
    <div class={`buttons ${css.ways}`}>
      {way !== DONE && <Button href={href('/')}>Stop here</Button>}
      <Button variant="go" href={onClick ? undefined : href(way.path)} onClick={onClick}>
        <span>
          {way.label} {way.note && <small>{way.note}</small>}
        </span>
      </Button>
    </div>
  </Foot>
);
