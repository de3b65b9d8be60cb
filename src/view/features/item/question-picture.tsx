import type { VNode } from 'preact';
import { optionsAsRows } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import { isTable } from '#view/figures/pictures/lay-out-picture.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import { logWords } from '#view/figures/pictures/describe-table.ts';
import type { ShownTarget } from '#view/figures/pictures/targets.tsx';
import type { AnswerProps } from './item-renderer.ts';
import { drawnKindOf } from './renderers.ts';

/** The value of `data-diagram`. A solution's picture doesn't count, or the question would move when it's answered. */
export const diagramOf = (item: Item): 'picture' | undefined =>
  (item.picture ?? drawnKindOf(item).Diagram) && 'picture';

/** The picture of a question, or afterwards that of its solution. */
export function QuestionPicture(props: AnswerProps<Item>): VNode {
  const { picture, solution } = props.item;
  const shown = props.isAnswered ? (solution?.picture ?? picture) : picture;
  const { Diagram } = drawnKindOf(props.item);
  return (
    <>
      {shown && <PictureView picture={shown} targets={props.isAnswered ? [] : rowTargets(props)} />}
      {Diagram && <Diagram {...props} />}
    </>
  );
}

/** If the options are nothing but the names of rows, the learner answers by tapping those. */
function rowTargets({ item, draft, onChange }: AnswerProps<Item>): readonly ShownTarget[] {
  const { picture } = item;
  const options = optionsAsRows(item);
  if (!options || !picture || !isTable(picture)) return [];
  return picture.rows.flatMap((row): readonly ShownTarget[] => {
    const id = options.find(({ text }) => text === row.label)?.id;
    if (id === undefined) return [];
    const isPressed = draft.chosen.includes(id);
    const onTap = (): void => onChange({ ...drawnKindOf(item).press?.(draft, id) });
    return [
      {
        id,
        part: row.id,
        name: logWords(row, picture.columns ?? []),
        look: isPressed ? 'marked' : 'open',
        isPressed,
        onTap,
      },
    ];
  });
}
