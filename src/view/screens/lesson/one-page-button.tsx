import type { VNode } from 'preact';
import { useServices } from '#device/services/services.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import type { LessonModel } from './lesson-model.ts';
import { ONE_PAGE_ID } from './lesson-positions.ts';
import styles from './lesson-screen.module.css';

/** Switches from the step-by-step view to the one-page view of the section. */
export function OnePageButton({ model }: { readonly model: LessonModel }): VNode {
  const { navigation } = useServices();
  const showOnePage = (): void => {
    navigation.rewriteUrl({ fragment: ONE_PAGE_ID });
    model.showOnePage('');
  };
  return (
    <span class={styles.onePage}>
      <IconButton icon="page" label="Read as one page" onClick={showOnePage} />
    </span>
  );
}
