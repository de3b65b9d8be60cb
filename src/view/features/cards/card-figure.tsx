import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { CardWording } from '#study/cards/study-card.ts';
import { useServices } from '#device/services/services.ts';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';

interface CardFigureProps {
  readonly card: CardWording;
  /** Whether the answer has been revealed. */
  readonly isShown: boolean;
  /** Whether to scroll the whole figure into view when it appears. */
  readonly scrolls: boolean;
}

/**
 * The figure below a card's answer, if it has one. Mount it along with the question: it renders nothing until
 * `isShown`, but loads its code and data while the learner thinks.
 */
export function CardFigure({ card, ...rest }: CardFigureProps) {
  const id = 'figureId' in card ? card.figureId : undefined;
  return id === undefined ? null : <LazyFigure key={id} id={id} {...rest} />;
}

function LazyFigure({ id, isShown, scrolls }: Omit<CardFigureProps, 'card'> & { readonly id: string }) {
  const { content } = useServices();
  const [figureView, setFigureView] = useState<VNode | null>(null);
  useEffect(() => {
    Promise.all([content.cardFigures(), import('#view/figures/pictures/answer-figure.tsx'), loadAllStyles()]).then(
      ([{ [id]: figure }, { AnswerFigureView }]) =>
        setFigureView(figure ? <AnswerFigureView figure={figure} scrolls={scrolls} /> : null),
      // Ignore a failed load, because the answer makes sense without its figure.
      () => {},
    );
  }, []);
  return isShown ? figureView : null;
}
