/** The dialogs that write or report a card. They are in one file that is loaded when the first of them opens. */
import { useEffect, useState } from 'preact/hooks';
import type { Deck } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { StudyCard } from '#device/services/cards/study-card.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { createCardFromItem, createCardFromSelection } from './card-draft.ts';
import { formatReportSubject, type ReportSubject } from './mistake-report.ts';
import { OwnCardEditor } from './own-card-editor.tsx';
import { ReportForm } from './report-form.tsx';
import { RewordDialog } from './reword-dialog.tsx';

export type CardDialogRequest =
  | { readonly kind: 'new'; readonly start: Partial<CardText> }
  | { readonly kind: 'fromQuestion'; readonly item: Item }
  | {
      readonly kind: 'fromSelection';
      readonly texts: readonly [before: string, selected: string, after: string];
      readonly place: string;
      /** `section#block`. The new card takes the concept of the course's cards on this paragraph or section. */
      readonly paragraph: string;
    }
  | { readonly kind: 'edit'; readonly card: StudyCard; readonly row: CardRow | undefined }
  | { readonly kind: 'report'; readonly what: 'card' | 'question'; readonly reported: ReportSubject };

export interface CardDialogProps {
  readonly task: CardDialogRequest;
  /** `saved` is the sentence that tells the learner what was saved, or `null` if nothing was. */
  readonly onClose: (saved: string | null) => void;
}

type Course = Pick<Deck, 'cards' | 'concepts'>;

export function CardDialog({ task, onClose }: CardDialogProps) {
  const course = useCourse();
  if (task.kind === 'report') {
    return (
      <Dialog title={`Report this ${task.what}`} isOpen onClose={() => onClose(null)}>
        <p class="quiet">
          Your report includes the {task.what} <code>{task.reported.id}</code> and its revision.
        </p>
        <ReportForm subject={task.reported.id} place={formatReportSubject(task.what, task.reported)} />
      </Dialog>
    );
  }
  if (task.kind !== 'edit') {
    return course && <OwnCardEditor start={startOf(task, course)} concepts={course.concepts} onClose={onClose} />;
  }
  const { card, row } = task;
  if (!('text' in card)) return <RewordDialog card={card} row={row} onClose={onClose} />;
  return (
    course && <OwnCardEditor start={card.text} writing={card.writing} concepts={course.concepts} onClose={onClose} />
  );
}

function startOf(task: Exclude<CardDialogRequest, { kind: 'edit' | 'report' }>, course: Course): CardText {
  if (task.kind === 'new') return { ...emptyCardText, ...task.start };
  if (task.kind === 'fromQuestion') return createCardFromItem(task.item, course);
  const near =
    course.cards.find(({ paragraph }) => paragraph === task.paragraph) ??
    course.cards.find(({ section }) => task.paragraph.startsWith(`${section}#`));
  return { ...createCardFromSelection(...task.texts), place: task.place, concept: near?.concept ?? '' };
}

/** A card can be written even if the course's cards are not on the device yet. */
function useCourse(): Course | null {
  const { content } = useServices();
  const [course, setCourse] = useState<Course | null>(null);
  useEffect(() => {
    void content
      .deck()
      .catch(nullIfUnavailable)
      .then((deck) => setCourse(deck ?? { cards: [], concepts: [] }));
  }, []);
  return course;
}
