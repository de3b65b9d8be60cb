import type { VNode } from 'preact';
import {
  CHANGE_LABEL,
  getUrlHost,
  groupOptionDetails,
  PITFALL_LABEL,
  SOURCE_URL_PATTERN,
  type OptionSection,
} from '#optional/design/services/review-options.ts';
import type { DesignReviewSummary } from '#optional/design/services/review-summary.ts';
import { OPTIONS_NOTE, describeOptionScope } from '#optional/design/services/review-text.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import styles from './design-review-screen.module.css';
import { DisclosureTitle } from './review-components.tsx';

/**
 * Lists the review's options, which are the alternatives that were saved with its configurations. Each option has a
 * single disclosure, so its gains, costs and pitfalls are always shown together.
 */
export function ReviewOptions({ summary }: { readonly summary: DesignReviewSummary }): VNode | null {
  const options = summary.setUps.flatMap((config) =>
    config.options.map((option) => ({ ...option, scope: describeOptionScope(option, config, summary) })),
  );
  if (options.length === 0) return null;
  return (
    <section class="stack" aria-label="Options">
      <h3>Options</h3>
      <p class="quiet">{OPTIONS_NOTE}</p>
      <Sheet tone="list">
        {options.map(({ letter, title, scope, details }) => (
          <div key={letter} id={`option-${letter}`} tabIndex={-1}>
            <Disclosure summary={<DisclosureTitle title={`${letter}. ${title}`} note={scope} />}>
              {groupOptionDetails(details).map((section) => (
                <OptionDetailSection key={section.label} {...section} />
              ))}
            </Disclosure>
          </div>
        ))}
      </Sheet>
    </section>
  );
}

const hueBySectionLabel: Readonly<Record<string, string>> = { [CHANGE_LABEL]: 'teal', [PITFALL_LABEL]: 'amber' };

const OptionDetailSection = ({ label, paragraphs }: OptionSection): VNode => (
  <div class={`stack tight ${styles.optionPart}`} data-hue={hueBySectionLabel[label]}>
    {label && <h4 class="kicker">{label}</h4>}
    {(label === CHANGE_LABEL ? paragraphs.flatMap(splitSettingLines) : paragraphs).map((text, index) => (
      <Paragraph key={index} text={text} />
    ))}
  </div>
);

/**
 * Splits text such as "`acks`: 1 → all; Replicas: 1 → 3. Also assumed: …" into one line per changed setting. Settings
 * that are only assumed stay together in their sentence, so that they don't read as changes to make.
 */
function splitSettingLines(text: string): readonly string[] {
  const [changes = '', ...assumedSentences] = text.split(/\.(?: |$)/).filter(Boolean);
  return [...changes.split('; '), ...assumedSentences];
}

/** Renders text with its source URLs as links. The pattern captures the URL, so every second segment is a URL. */
const Paragraph = ({ text }: { readonly text: string }): VNode => (
  <p>
    {text.split(SOURCE_URL_PATTERN).map((segment, index) =>
      index % 2 === 0 ? (
        <TextWithCode key={index} text={segment} />
      ) : (
        <a key={index} href={segment}>
          {getUrlHost(segment)}
        </a>
      ),
    )}
  </p>
);
