import type { ComponentChildren } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Drawings, ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { ModuleState } from '#study/progress/course/module-state.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { CheckRing, formatCheckStatus } from './check-ring.tsx';
import type { ExtraStepOffers } from './extra-step-offers.ts';
import styles from './section-list.module.css';
import { isSectionDone, type SectionStatuses } from './section-status.ts';

interface SectionListProps {
  readonly module: ModuleSummary;
  readonly marks: SectionStatuses;
  readonly extras: ExtraStepOffers;
  readonly drawings: Drawings;
}

interface CoreSectionsProps extends SectionListProps {
  readonly state: ModuleState | undefined;
  /** In an overview, a phone shows only the next entry and the one after it, and a larger screen one line for each. */
  readonly isOverview?: boolean;
  /** False if the course continues in another module, so that no entry stands out. */
  readonly isCurrent?: boolean;
}

const SHORT_ENTRIES = 2;

/** The sections of a module and its check, each with its drawing. The one that comes next stands out. */
export function CoreSections({ state, isOverview = false, isCurrent = true, ...list }: CoreSectionsProps) {
  const { module } = list;
  const hasDrawings = module.sections.some(({ id }) => `section:${id}` in list.drawings);
  const check: Entry = {
    path: `/check/${module.id}/`,
    title: 'Module check',
    note: formatCheckStatus(state),
    picture: hasDrawings && <CheckRing state={state} />,
    isFinished: state?.isPassed === true,
  };
  const entries = [...module.sections.map((section) => entryOf(section, list)), ...(module.items > 0 ? [check] : [])];
  const next = state ? entries.findIndex(({ path }) => state.next && path === getCourseStepPath(state.next)) : 0;
  const first = Math.max(0, Math.min(next, entries.length - SHORT_ENTRIES));
  return (
    <ol class={`${styles.steps} ${isOverview ? styles.overview : styles.tiles}`}>
      {entries.map((entry, index) => (
        <li key={entry.title} data-far={(isOverview && (index < first || index >= first + SHORT_ENTRIES)) || undefined}>
          <EntryLink {...entry} isNext={isCurrent && index === next} />
        </li>
      ))}
    </ol>
  );
}

export const DeeperSections = (list: SectionListProps) => (
  <ul class={`${styles.steps} ${styles.tiles}`}>
    {list.module.deeper.map((section) => (
      <li key={section.id}>
        <EntryLink {...entryOf(section, list)} isNext={false} />
      </li>
    ))}
  </ul>
);

interface Entry {
  readonly path: string;
  readonly title: string;
  readonly note: string;
  readonly extraNote?: string | undefined;
  readonly picture: ComponentChildren;
  readonly isFinished: boolean;
}

function entryOf({ id, title, minutes }: SectionSummary, { module, marks, extras, drawings }: SectionListProps): Entry {
  const mark = marks.get(id) ?? 'new';
  const extra = extras.get(id);
  const standing = { new: `${minutes} min`, open: 'in progress', read: 'read', known: 'known' }[mark];
  return {
    path: `/learn/${module.id}/${id}/${extra ? `#${extra.fragment}` : ''}`,
    title,
    note: standing,
    extraNote: extra && ` · go deeper: ${formatCount(extra.count, 'step')}`,
    picture: <DrawingView drawing={drawings[`section:${id}`]} isDecorative />,
    isFinished: isSectionDone(mark),
  };
}

const EntryLink = ({
  path,
  title,
  note,
  extraNote,
  picture,
  isFinished,
  isNext,
}: Entry & { readonly isNext: boolean }) => (
  <a class={styles.step} href={href(path)} data-next={isNext || undefined}>
    <span class={styles.thumbnail}>{picture}</span>
    <span class={styles.words}>
      <span>
        {title}
        {WORD_SEPARATOR}
      </span>
      <span class={isNext ? 'kicker' : 'quiet'}>
        {isFinished && <Icon name="check" />}
        <span>
          {isNext ? `Next · ${note}` : note}
          {extraNote && <span class={styles.extra}>{extraNote}</span>}
        </span>
      </span>
    </span>
  </a>
);
