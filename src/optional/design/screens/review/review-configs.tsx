import type { VNode } from 'preact';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import type { ReviewConfig } from '#optional/design/services/review-options.ts';
import { listConfigWarnings } from '#optional/design/services/review-text.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import styles from './design-review-screen.module.css';
import { Bullets } from './review-components.tsx';

/** Lists the configurations that were added to the review from the design tool. */
export function ReviewConfigs({
  setUps,
  editor,
}: {
  readonly setUps: readonly ReviewConfig[];
  readonly editor: WritingEditor;
}): VNode {
  const [confirmDialog, askToConfirm] = useConfirmDialog();
  const remove = (config: ReviewConfig): void => {
    // Emptying a configuration's field removes it from the review.
    editor.type(config.field, '');
    void editor.save();
    announce(`Removed ${config.name} and its findings.`);
  };
  const askToRemove = (config: ReviewConfig): void =>
    askToConfirm({
      title: `Remove “${config.name}”?`,
      text: 'This removes the configuration, its risks and its options from the design review, here and on your other devices.',
      action: 'Remove',
      onConfirm: () => remove(config),
    });
  return (
    <section class="stack" data-print={setUps.length === 0 ? 'no' : undefined}>
      <h3>Configurations</h3>
      {setUps.length === 0 ? (
        <p class="quiet">
          Test your database, lock or retry settings, then choose “Add to a design review” to list their risks here.
        </p>
      ) : (
        <Sheet tone="list">
          {setUps.map((config) => (
            <Disclosure key={config.field} summary={config.name}>
              <div class={`stack ${styles.small}`}>
                <h4 class="kicker">Settings</h4>
                <Bullets texts={config.settings} />
                <h4 class="kicker">Limits of the model</h4>
                <Bullets texts={config.limits} />
              </div>
              <div class="ways">
                <Button href={href(config.path)}>Open configuration</Button>
                <Button onClick={() => askToRemove(config)}>Remove configuration</Button>
              </div>
            </Disclosure>
          ))}
        </Sheet>
      )}
      <Button href={href('/design/')}>Add a configuration</Button>
      {confirmDialog}
    </section>
  );
}

/** Shows the warnings about a saved configuration, if it has any, with a link to test it again. */
export function ReviewConfigWarning({ setUp }: { readonly setUp: ReviewConfig }): VNode | null {
  const warnings = listConfigWarnings(setUp);
  if (warnings.length === 0) return null;
  return (
    <Notice tone="bad" actions={<Button href={href(setUp.path)}>Test it again</Button>}>
      <p>
        <strong>{setUp.name}:</strong> {warnings.join(' ')}
      </p>
    </Notice>
  );
}
