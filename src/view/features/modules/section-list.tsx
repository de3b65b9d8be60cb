import type { ComponentChildren } from 'preact';
import type { Drawings, ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import type { ModuleState } from '#study/progress/course/module-state.ts';
import { href } from '#device/services/browser/navigation-service.ts';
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
  readonly statuses: SectionStatuses;
  readonly extras: ExtraStepOffers;
  readonly drawings: Drawings;
}

/** Core sections are the required ones, as opposed to the optional "deeper" ones. */
interface CoreSectionsProps extends SectionListProps {
  readonly state: ModuleState | undefined;
  /**
   * If true, a phone shows only two entries, starting with the next one where possible. Larger screens show one line
   * for each entry.
   */
  readonly isOverview?: boolean;
  /** False if the course continues in another module, in which case no entry is highlighted. */
  readonly isCurrent?: boolean;
}

/** How many entries an overview shows on a phone. The CSS hides the rest, which have `data-far`. */
const PHONE_OVERVIEW_ENTRIES = 2;

/** Lists a module's core sections and its check, each with a drawing, and highlights the one that comes next. */
export function CoreSections({ state, isOverview = false, isCurrent = true, ...listProps }: CoreSectionsProps) {
  const { module } = listProps;
  const hasDrawings = module.sections.some(({ id }) => `section:${id}` in listProps.drawings);
  const checkEntry: Entry = {
    path: `/check/${module.id}/`,
    title: 'Module check',
    note: formatCheckStatus(state),
    picture: hasDrawings && <CheckRing state={state} />,
    isFinished: state?.isPassed === true,
  };
  // An overview doesn't list the deeper sections, so it adds the closing section while that's next.
  const closing =
    isOverview && state?.next?.kind === 'section' && state.next.section.isClosing ? [state.next.section] : [];
  const entries = [
    ...[...module.sections, ...closing].map((section) => createSectionEntry(section, listProps)),
    ...(module.checkItemCount > 0 ? [checkEntry] : []),
  ];
  // Until the log has been read, assume that the first entry is next. The index is -1 if nothing is left to do.
  const nextIndex = state ? entries.findIndex(({ path }) => state.next && path === getCourseStepPath(state.next)) : 0;
  const firstVisibleIndex = Math.max(0, Math.min(nextIndex, entries.length - PHONE_OVERVIEW_ENTRIES));
  return (
    <ol class={`${styles.steps} ${isOverview ? styles.overview : styles.tiles}`}>
      {entries.map((entry, index) => (
        <li
          key={entry.title}
          data-far={
            (isOverview && (index < firstVisibleIndex || index >= firstVisibleIndex + PHONE_OVERVIEW_ENTRIES)) ||
            undefined
          }
        >
          <EntryLink {...entry} isNext={isCurrent && index === nextIndex} />
        </li>
      ))}
    </ol>
  );
}

/** Lists a module's optional sections. */
export const DeeperSections = (listProps: SectionListProps) => (
  <ul class={`${styles.steps} ${styles.tiles}`}>
    {listProps.module.deeper.map((section) => (
      <li key={section.id}>
        <EntryLink {...createSectionEntry(section, listProps)} isNext={false} />
      </li>
    ))}
  </ul>
);

/** One line in the list: a section or the module's check. */
interface Entry {
  readonly path: string;
  readonly title: string;
  /** A finished section has none, because its tick is enough. */
  readonly note: string | undefined;
  readonly picture: ComponentChildren;
  readonly isFinished: boolean;
}

function createSectionEntry(
  { id, title, minutes }: SectionSummary,
  { module, statuses, extras, drawings }: SectionListProps,
): Entry {
  const status = statuses.get(id) ?? 'new';
  const isFinished = isSectionDone(status);
  const note = status === 'open' ? 'in progress' : `${minutes} min`;
  return {
    path: `/learn/${module.id}/${id}/${extras.has(id) ? `#${SUMMARY_ID}` : ''}`,
    title,
    note: isFinished ? undefined : note,
    picture: <DrawingView drawing={drawings[`section:${id}`]} isDecorative />,
    isFinished,
  };
}

const EntryLink = ({ path, title, note, picture, isFinished, isNext }: Entry & { readonly isNext: boolean }) => (
  <a class={styles.step} href={href(path)} data-next={isNext || undefined}>
    <span class={styles.thumbnail}>{picture}</span>
    <span class={styles.words}>
      <span>
        {title}
        {WORD_SEPARATOR}
      </span>
      <span class={isNext ? 'kicker' : 'quiet'}>
        {isFinished && <Icon name="check" />}
        {note ? <span>{isNext ? `Next · ${note}` : note}</span> : <span class="hidden-text">done</span>}
      </span>
    </span>
  </a>
);
