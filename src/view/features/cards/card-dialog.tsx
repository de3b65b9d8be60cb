/** The dialogs for creating, editing and reporting a card. They share a chunk, which loads when the first opens. */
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
      /** The path of the page that the text was selected on. */
      readonly place: string;
      /**
       * The paragraph's key, `section#block`. The new card gets the concept of a course card from this paragraph or
       * section.
       */
      readonly paragraph: string;
    }
  | { readonly kind: 'edit'; readonly card: StudyCard; readonly row: CardRow | undefined }
  | { readonly kind: 'report'; readonly what: 'card' | 'question'; readonly reported: ReportSubject };

export interface CardDialogProps {
  readonly request: CardDialogRequest;
  /** `savedMessage` tells the learner what was saved. It's `null` if nothing was. */
  readonly onClose: (savedMessage: string | null) => void;
}

type CourseCards = Pick<Deck, 'cards' | 'concepts'>;

export function CardDialog({ request, onClose }: CardDialogProps) {
  const course = useCourseCards();
  if (request.kind === 'report') {
    return (
      <Dialog title={`Report this ${request.what}`} isOpen onClose={() => onClose(null)}>
        <p class="quiet">
          Your report includes the {request.what} <code>{request.reported.id}</code> and its revision.
        </p>
        <ReportForm subject={request.reported.id} place={formatReportSubject(request.what, request.reported)} />
      </Dialog>
    );
  }
  if (request.kind !== 'edit') {
    return (
      course && <OwnCardEditor start={getInitialText(request, course)} concepts={course.concepts} onClose={onClose} />
    );
  }
  const { card, row } = request;
  if (!('text' in card)) return <RewordDialog card={card} row={row} onClose={onClose} />;
  return (
    course && <OwnCardEditor start={card.text} writing={card.writing} concepts={course.concepts} onClose={onClose} />
  );
}

function getInitialText(task: Exclude<CardDialogRequest, { kind: 'edit' | 'report' }>, course: CourseCards): CardText {
  if (task.kind === 'new') return { ...emptyCardText, ...task.start };
  if (task.kind === 'fromQuestion') return createCardFromItem(task.item, course);
  const nearbyCard =
    course.cards.find(({ paragraph }) => paragraph === task.paragraph) ??
    course.cards.find(({ section }) => task.paragraph.startsWith(`${section}#`));
  return { ...createCardFromSelection(...task.texts), place: task.place, concept: nearbyCard?.concept ?? '' };
}

/**
 * Returns `null` while loading. Falls back to an empty deck, so that a card can be written before the deck is
 * downloaded.
 */
function useCourseCards(): CourseCards | null {
  const { content } = useServices();
  const [course, setCourse] = useState<CourseCards | null>(null);
  useEffect(() => {
    void content
      .deck()
      .catch(nullIfUnavailable)
      .then((deck) => setCourse(deck ?? { cards: [], concepts: [] }));
  }, []);
  return course;
}
