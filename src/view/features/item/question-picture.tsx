import type { VNode } from 'preact';
import { orderOptionsByPictureRows } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import { describeLogRow } from '#view/figures/pictures/describe-table.ts';
import type { TargetView } from '#view/figures/pictures/targets.tsx';
import type { AnswerProps } from './item-renderer.ts';
import { getItemRenderer } from './renderers.ts';

/**
 * Returns the value for `data-diagram`, which the CSS uses to lay out a question that has a picture or a diagram. It
 * ignores the solution's picture, so that the layout doesn't shift when the question is answered.
 */
export const getDiagramAttribute = (item: Item): 'picture' | undefined =>
  (item.picture ?? getItemRenderer(item).Diagram) && 'picture';

/** Shows a question's picture or, once it's answered, its solution's picture if there is one. */
export function QuestionPicture(props: AnswerProps<Item>): VNode {
  const { picture, solution } = props.item;
  const currentPicture = props.isAnswered ? (solution?.picture ?? picture) : picture;
  const { Diagram } = getItemRenderer(props.item);
  return (
    <>
      {currentPicture && (
        <PictureView picture={currentPicture} targets={props.isAnswered ? [] : getRowTargets(props)} />
      )}
      {Diagram && <Diagram {...props} />}
    </>
  );
}

/** Returns a tap target for each row if the options are just the labels of the picture's rows, and otherwise none. */
function getRowTargets({ item, draft, onChange }: AnswerProps<Item>): readonly TargetView[] {
  const { picture } = item;
  const options = orderOptionsByPictureRows(item);
  if (!options || !picture || !isTableOrLogs(picture)) return [];
  return picture.rows.flatMap((row): readonly TargetView[] => {
    const id = options.find(({ text }) => text === row.label)?.id;
    if (id === undefined) return [];
    const isPressed = draft.chosen.includes(id);
    const onTap = (): void => onChange({ ...getItemRenderer(item).applyRowTap?.(draft, id) });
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
