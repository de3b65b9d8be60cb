import type { VNode } from 'preact';
import { orderOptionsByPictureRows } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import { describeLogRow } from '#view/figures/pictures/describe-table.ts';
import type { TargetView } from '#view/figures/pictures/targets.tsx';
import type { AnswerProps } from './item-renderer.ts';
import { getItemRenderer } from './renderers.ts';

/** The value of `data-diagram`. A solution's picture doesn't count, or the question would move when it's answered. */
export const getDiagramAttribute = (item: Item): 'picture' | undefined =>
  (item.picture ?? getItemRenderer(item).Diagram) && 'picture';

/** The picture of a question, or afterwards that of its solution. */
export function QuestionPicture(props: AnswerProps<Item>): VNode {
  const { picture, solution } = props.item;
  const shown = props.isAnswered ? (solution?.picture ?? picture) : picture;
  const { Diagram } = getItemRenderer(props.item);
  return (
    <>
      {shown && <PictureView picture={shown} targets={props.isAnswered ? [] : rowTargets(props)} />}
      {Diagram && <Diagram {...props} />}
    </>
  );
}

/** If the options are nothing but the names of rows, the learner answers by tapping those. */
function rowTargets({ item, draft, onChange }: AnswerProps<Item>): readonly TargetView[] {
  const { picture } = item;
  const options = orderOptionsByPictureRows(item);
  if (!options || !picture || !isTableOrLogs(picture)) return [];
  return picture.rows.flatMap((row): readonly TargetView[] => {
    const id = options.find(({ text }) => text === row.label)?.id;
    if (id === undefined) return [];
    const isPressed = draft.chosen.includes(id);
    const onTap = (): void => onChange({ ...getItemRenderer(item).press?.(draft, id) });
    return [
      {
        id,
        part: row.id,
        name: describeLogRow(row, picture.columns ?? []),
        look: isPressed ? 'marked' : 'open',
        isPressed,
        onTap,
      },
    ];
  });
}
