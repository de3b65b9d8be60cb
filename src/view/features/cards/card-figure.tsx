import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { CardWording } from '#device/services/cards/study-card.ts';
import { useServices } from '#device/services/services.ts';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';

interface CardFigureProps {
  readonly card: CardWording;
  readonly isShown: boolean;
  /** Whether the page scrolls to show all of the figure when it appears. */
  readonly scrolls: boolean;
}

/**
 * The figure below a card's answer, if it has one. Mount it with the question: it draws nothing until `isShown`, and
 * loads its code and data while the learner thinks.
 */
export function CardFigure({ card, ...rest }: CardFigureProps) {
  const id = 'figureId' in card ? card.figureId : undefined;
  return id === undefined ? null : <LoadedFigure key={id} id={id} {...rest} />;
}

function LoadedFigure({ id, isShown, scrolls }: Omit<CardFigureProps, 'card'> & { readonly id: string }) {
  const { content } = useServices();
  const [drawn, setDrawn] = useState<VNode | null>(null);
  useEffect(() => {
    Promise.all([content.cardFigures(), import('#view/figures/pictures/answer-figure.tsx'), loadAllStyles()]).then(
      ([{ [id]: figure }, { AnswerFigureView }]) =>
        setDrawn(figure ? <AnswerFigureView figure={figure} scrolls={scrolls} /> : null),
      // The answer is complete without its figure.
      () => {},
    );
  }, []);
  return isShown ? drawn : null;
}
