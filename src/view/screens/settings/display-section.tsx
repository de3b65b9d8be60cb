import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { ChoiceSetting } from './choice-setting.tsx';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import type { SettingsModel } from './settings-model.ts';
import styles from './settings-screen.module.css';

const themes = [
  ['system', 'System'],
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const;
const textSizes = [
  ['small', 'Small'],
  ['normal', 'Normal'],
  ['large', 'Large'],
  ['larger', 'Larger'],
] as const;
const spacings = [
  ['normal', 'Normal'],
  ['wide', 'Wide'],
] as const;

/** The appearance settings, and the switch for single-key shortcuts. */
export function DisplaySection({ model: { field } }: { readonly model: SettingsModel }) {
  const shortcuts = field('shortcuts');
  return (
    <PageSection title="Display and keyboard">
      <Sheet tone="list">
        <div class={`stack loose ${styles.settings}`}>
          <ChoiceSetting legend="Theme" options={themes} {...field('theme')} />
          <ChoiceSetting legend="Text size" options={textSizes} {...field('textSize')} />
        </div>
        <Disclosure summary="Spacing">
          <ChoiceSetting legend="Line spacing" options={spacings} {...field('lines')} />
          <ChoiceSetting legend="Letter spacing" options={spacings} {...field('letters')} />
          <ReadingSample />
        </Disclosure>
        <Disclosure summary="Keyboard">
          <label class={styles.switch}>
            <span>
              Single-key shortcuts{WORD_SEPARATOR}
              <span class={`quiet ${styles.under}`}>Enter to continue, digits to choose, Z to undo, / to search</span>
            </span>
            <input
              type="checkbox"
              role="switch"
              checked={shortcuts.value}
              onChange={(event) => shortcuts.onChange(event.currentTarget.checked)}
            />
          </label>
        </Disclosure>
      </Sheet>
    </PageSection>
  );
}

/** Sample text that previews the settings above as they change. */
function ReadingSample() {
  return (
    <div class={`stack loose ${styles.sample}`} role="group" aria-label="Text preview">
      <p class="read">This is how a section’s text looks.</p>
      <p class="read">Choose a size and spacing you can read comfortably for ten minutes.</p>
    </div>
  );
}
