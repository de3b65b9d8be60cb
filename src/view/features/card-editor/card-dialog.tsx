/**
 * The dialogs for creating, editing and reporting a card. They're in one chunk, which loads when any of them is first
 * opened.
 */
import { useEffect, useState } from 'preact/hooks';
import type { Deck } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { ImportedDeck } from '#study/cards/card-list.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { createCardFromItem, createCardFromSelection } from './card-draft.ts';
import { formatReportSubject, type ReportSubject } from '#view/features/mistake-report/mistake-report.ts';
import { OwnCardEditor } from './own-card-editor.tsx';
import { ReportForm } from '#view/features/mistake-report/report-form.tsx';
import { RewordDialog } from './reword-dialog.tsx';

/**
 * Says which dialog to open. `edit` opens the editor for an own card (one that the learner wrote or imported), and the
 * rewording dialog for a course card.
 */
export type CardDialogRequest =
  | { readonly kind: 'new'; readonly start: Partial<CardText>; readonly deck?: ImportedDeck | undefined }
  | { readonly kind: 'fromQuestion'; readonly item: Item }
  | {
      readonly kind: 'fromSelection';
      readonly texts: readonly [before: string, selected: string, after: string];
      /** The path of the page that the text was selected on. */
      readonly place: string;
      /**
       * The paragraph's key, `section#block`. The new card takes its concept from a course card for this paragraph or,
       * failing that, for its section.
       */
      readonly paragraph: string;
    }
  | { readonly kind: 'edit'; readonly card: StudyCard; readonly row: CardRow | undefined }
  | { readonly kind: 'report'; readonly what: 'card' | 'question' | 'case'; readonly reported: ReportSubject };

export interface CardDialogProps {
  readonly request: CardDialogRequest;
  /** `savedMessage` tells the learner what was saved. It's `null` if nothing was. */
  readonly onClose: (savedMessage: string | null) => void;
}

type CourseCards = Pick<Deck, 'cards' | 'concepts'>;

export function CardDialog({ request, onClose }: CardDialogProps) {
  const courseCards = useCourseCards();
  if (request.kind === 'report') {
    return (
      <Dialog title={`Report this ${request.what}`} isOpen onClose={() => onClose(null)}>
        <p class="quiet">
          Your report includes the {request.what} <code>{request.reported.id}</code> and its revision.
        </p>
        <ReportForm draftKey={request.reported.id} place={formatReportSubject(request.what, request.reported)} />
      </Dialog>
    );
  }
  if (request.kind !== 'edit') {
    return (
      courseCards && (
        <OwnCardEditor
          initialText={getInitialText(request, courseCards)}
          deck={request.kind === 'new' ? request.deck : undefined}
          concepts={courseCards.concepts}
          onClose={onClose}
        />
      )
    );
  }
  const { card, row } = request;
  // Only own cards have `text`.
  if (!('text' in card)) return <RewordDialog card={card} row={row} onClose={onClose} />;
  return (
    courseCards && (
      <OwnCardEditor
        initialText={card.text}
        storedRow={card.writing}
        concepts={courseCards.concepts}
        onClose={onClose}
      />
    )
  );
}

function getInitialText(
  request: Exclude<CardDialogRequest, { kind: 'edit' | 'report' }>,
  courseCards: CourseCards,
): CardText {
  if (request.kind === 'new') return { ...emptyCardText, ...request.start };
  if (request.kind === 'fromQuestion') return createCardFromItem(request.item, courseCards);
  const nearbyCard =
    courseCards.cards.find(({ paragraph }) => paragraph === request.paragraph) ??
    courseCards.cards.find(({ section }) => request.paragraph.startsWith(`${section}#`));
  return { ...createCardFromSelection(...request.texts), place: request.place, concept: nearbyCard?.concept ?? '' };
}

/**
 * Returns the course's cards and concepts, or `null` while loading. If they're unavailable, both lists are empty, so
 * that the learner can still write a card.
 */
function useCourseCards(): CourseCards | null {
  const { content } = useServices();
  const [courseCards, setCourseCards] = useState<CourseCards | null>(null);
  useEffect(() => {
    void content
      .deck()
      .catch(nullIfUnavailable)
      .then((deck) => setCourseCards(deck ?? { cards: [], concepts: [] }));
  }, []);
  return courseCards;
}
