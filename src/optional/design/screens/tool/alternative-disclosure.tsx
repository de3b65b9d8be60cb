/**
 * Shows an alternative (a configuration that does better against some harm) in one disclosure, so that its settings,
 * pitfalls, gains and cost are always seen together.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import { capitalise } from '#base/capitalise.ts';
import { formatList } from '#base/format-list.ts';
import type { Alternative } from '#optional/design/rules/alternatives.ts';
import type { SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import styles from './alternative-disclosure.module.css';
import {
  formatAlternativeTitle,
  describeAssumedSettings,
  getAlternativeChanges,
  listSettingDifferences,
  buildGainTexts,
  findNewUnseenLosses,
  describeSetbacks,
} from './alternative-text.ts';
import { CHANGE_SECTION_LABELS, getReadingLinks } from './change-sections.ts';
import { describeExcludedFaults } from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { ChangedTopology } from './topology.tsx';

export interface AlternativeBaseProps {
  readonly design: LoadedDesign;
  /** The learner's own configuration. */
  readonly setUp: DesignConfig;
  /** Called to test an alternative, with its title and all of its settings. */
  readonly onTry: (title: string, settings: SettingValues) => void;
}

interface AlternativeDisclosureProps extends AlternativeBaseProps {
  readonly alternative: Alternative;
  /** The key under which the history entry remembers whether this disclosure is open. */
  readonly name: string;
  readonly startsOpen: boolean;
}

export function AlternativeDisclosure(props: AlternativeDisclosureProps): JSX.Element {
  const { design, alternative, name, startsOpen, onTry } = props;
  const disclosureState = usePersistedDisclosure(name, startsOpen);
  const titleId = useId();
  const title = formatAlternativeTitle(design.page, alternative);
  const riskTitles = [...new Set(alternative.gains.map(({ before }) => `“${before.question.title}”`))];
  const summary = (
    <span class={styles.title}>
      <span id={titleId}>{title}</span> <span class="quiet">Aimed at {formatList(riskTitles)}</span>
    </span>
  );
  return (
    <div role="group" aria-labelledby={titleId}>
      <Disclosure summary={summary} {...disclosureState}>
        <Differences {...props} />
        <Pitfalls {...props} />
        <Effects {...props} />
        <p class="quiet">This comparison doesn’t cover every risk, so test the configuration too.</p>
        <Button describedBy={titleId} onClick={() => onTry(title, alternative.settings)}>
          Test this configuration
        </Button>
      </Disclosure>
    </div>
  );
}

function Differences({ design, setUp, alternative }: AlternativeDisclosureProps): JSX.Element {
  const differences = listSettingDifferences(design, setUp.settings, alternative);
  const assumedSettingsNote = describeAssumedSettings(differences);
  return (
    <div class={`stack tight ${styles.differences}`}>
      <ChangedTopology design={design} settings={alternative.settings} currentSettings={setUp.settings} />
      <p class="quiet" aria-hidden="true">
        yours → <b>alternative</b>
      </p>
      <ul class="stack" aria-label="What changes">
        {differences
          .filter(({ isAssumed }) => !isAssumed)
          .map(({ setting: { id, label, isCode }, currentLabel, alternativeLabel }) => (
            <li key={id}>
              {isCode ? <code>{label}</code> : label}{' '}
              <span>
                {currentLabel && <span class="hidden-text">from your </span>}
                {currentLabel}{' '}
                <b>
                  {currentLabel && <span aria-hidden="true">→</span>}
                  <span class="hidden-text">to</span> {alternativeLabel}
                </b>
              </span>
            </li>
          ))}
      </ul>
      {assumedSettingsNote && (
        <p class="quiet">
          <TextWithCode text={assumedSettingsNote} />
        </p>
      )}
    </div>
  );
}

/** Shows each change's pitfall (`trap` in the course), followed by the reading links without duplicates. */
function Pitfalls({ design: { page, allSources }, alternative }: AlternativeDisclosureProps): JSX.Element {
  const changes = getAlternativeChanges(page, alternative);
  const links = changes
    .flatMap((change) => getReadingLinks(change, allSources).links)
    .filter(({ name }, index, allLinks) => allLinks.findIndex((link) => link.name === name) === index);
  return (
    <div class={`stack tight ${styles.pitfall}`} data-hue="amber">
      <p class="kicker">{CHANGE_SECTION_LABELS.trap}</p>
      {changes.map(({ id, trap }) => trap && <Prose key={id} as="p" text={trap} />)}
      <p class={styles.reading}>
        {links.map(({ name, author, title, url }, index) => {
          // Don't repeat the author of the previous link.
          const text = links[index - 1]?.author === author ? title : name;
          return [
            index === 0 ? 'Read first: ' : ' · ',
            url ? (
              <a key={name} href={url}>
                {text}
              </a>
            ) : (
              <cite key={name}>{text}</cite>
            ),
          ];
        })}
      </p>
    </div>
  );
}

/** Shows how the alternative works, and its gains, new risks, cost and requirements. Empty sections are omitted. */
function Effects({ design: { page }, setUp, alternative }: AlternativeDisclosureProps): JSX.Element {
  const renderChangeTexts = (field: 'why' | 'price' | 'requires'): ComponentChildren[] =>
    getAlternativeChanges(page, alternative).map(({ id, [field]: text }) => text && <Prose key={id} text={text} />);
  const gains = buildGainTexts(page, alternative).map(({ result, limits }) => (
    <span key={result}>
      <strong>{capitalise(result)}</strong>
      <TextWithCode text={limits} />
    </span>
  ));
  const unseenLosses = findNewUnseenLosses(setUp, alternative.settings).map((loss) => (
    <TextWithCode key={loss} text={loss} />
  ));
  return (
    <>
      <EffectSection title="How it works" paragraphs={renderChangeTexts('why')} />
      <EffectSection title="Gain in the model" paragraphs={[...gains, describeExcludedFaults(setUp)]} />
      <EffectSection title="New risks outside the model" paragraphs={unseenLosses} />
      <EffectSection
        title={CHANGE_SECTION_LABELS.price}
        paragraphs={[...renderChangeTexts('price'), describeSetbacks(alternative)]}
      />
      <EffectSection title={CHANGE_SECTION_LABELS.requires} paragraphs={renderChangeTexts('requires')} />
    </>
  );
}

function EffectSection({
  title,
  paragraphs,
}: {
  readonly title: string;
  readonly paragraphs: ComponentChildren[];
}): JSX.Element | null {
  if (!paragraphs.some(Boolean)) return null;
  return (
    <div class={`stack tight ${styles.part}`}>
      <p class="kicker">{title}</p>
      {paragraphs.map((text, index) => text && <p key={index}>{text}</p>)}
    </div>
  );
}

/** The names of the disclosures that the learner has toggled away from their initial state. */
const TOGGLED_DISCLOSURES_KEY: HistoryStateKey<readonly string[]> = { name: 'toggledFolds' };

interface DisclosureState {
  readonly isOpen: boolean;
  readonly onToggle: (isOpen: boolean) => void;
}

/**
 * Stores a disclosure's state in the history entry, so that it's restored when the learner comes back from a link
 * inside it. The disclosure mustn't be prerendered.
 */
function usePersistedDisclosure(name: string, startsOpen: boolean): DisclosureState {
  const { navigation } = useServices();
  const getToggledNames = (): readonly string[] => navigation.entryState(TOGGLED_DISCLOSURES_KEY) ?? [];
  const [isOpen, setOpen] = useState(() => getToggledNames().includes(name) !== startsOpen);
  const onToggle = (isNowOpen: boolean): void => {
    setOpen(isNowOpen);
    const otherNames = getToggledNames().filter((toggledName) => toggledName !== name);
    navigation.setEntryState(TOGGLED_DISCLOSURES_KEY, isNowOpen === startsOpen ? otherNames : [...otherNames, name]);
  };
  return { isOpen, onToggle };
}
