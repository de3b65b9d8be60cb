import type { VNode } from 'preact';
import type { ReviewConfig } from '#optional/design/services/review-options.ts';
import type { SavedDesignConfig } from '#optional/design/services/saved-config.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';

interface ReplaceConfigChoiceProps {
  readonly newConfig: SavedDesignConfig;
  /** The review's configurations of the same product. */
  readonly oldConfigs: readonly ReviewConfig[];
  /** Called with the configuration to replace, or with nothing to keep them all. */
  readonly onChoose: (replacedConfig?: ReviewConfig) => void;
}

/** Asks whether a configuration replaces one in the review, because a system can also run two of the same product. */
export function ReplaceConfigChoice({ newConfig, oldConfigs, onChoose }: ReplaceConfigChoiceProps): VNode {
  const questionRef = useFocus<HTMLParagraphElement>();
  return (
    <>
      <p ref={questionRef}>
        This design review already has “{newConfig.title}” with other settings. Replacing a configuration removes its
        risks, including any that you’ve accepted. If you keep it, they’re counted too.
      </p>
      {oldConfigs.map((config) => {
        const differences = config.settings.filter((setting) => !newConfig.settings.includes(setting));
        return (
          <div key={config.field} class="stack tight">
            {differences.length > 0 && (
              <p class="quiet">
                <TextWithCode text={`In the design review: ${differences.join('; ')}.`} />
              </p>
            )}
            <Button onClick={() => onChoose(config)}>Replace “{config.name}”</Button>
          </div>
        );
      })}
      <Button onClick={() => onChoose()}>{oldConfigs.length === 1 ? 'Keep both' : 'Keep all'}</Button>
    </>
  );
}
