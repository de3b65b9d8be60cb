/**
 * The three sections of a protocol's reference page: a node's state, the messages it sends, and the rules it follows.
 */
import type { RuleHarm, ReferencePage, ReferenceRule } from '#content/reference/reference-page.ts';
import { buildProtocolLabLink } from '#view/figures/run-player/lab-link.ts';
import { Prose } from '#view/figures/prose.tsx';
import styles from './reference-screen.module.css';

interface SectionProps {
  readonly page: ReferencePage;
}

export function ProtocolStateSection({ page: { state, protocol } }: SectionProps) {
  return (
    <section id="state" class={styles.part}>
      <h2 class="subhead">State</h2>
      <p class="quiet">
        Anything marked <span class={styles.disk}>on disk</span> must be persisted before the node sends a response that
        depends on it.
      </p>
      {state.map(({ role, keeps: variables }) => (
        <section key={role}>
          <h3>{role}</h3>
          <dl class={styles.list}>
            {variables.map(({ name, isOnDisk, text, ifLost }) => (
              <div key={name}>
                <dt>
                  <code>{name}</code>{' '}
                  <span class={isOnDisk ? styles.disk : 'quiet'}>{isOnDisk ? 'on disk' : 'in memory'}</span>
                </dt>
                <Prose as="dd" class="read" text={text} />
                <dd class={styles.harm}>
                  <HarmText harm={ifLost} protocol={protocol} />
                </dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </section>
  );
}

export function ProtocolMessagesSection({ page: { messages } }: SectionProps) {
  return (
    <section id="messages" class={styles.part}>
      <h2 class="subhead">Messages</h2>
      {messages.map(({ name, text, fields }) => (
        <section key={name}>
          <h3>{name}</h3>
          <Prose as="p" class="read" text={text} />
          <dl class={styles.fields}>
            {fields.map((field) => (
              <div key={field.name}>
                <dt>
                  <code>{field.name}</code>
                </dt>
                <Prose as="dd" text={field.text} />
              </div>
            ))}
          </dl>
        </section>
      ))}
    </section>
  );
}

export function ProtocolRulesSection({ page: { rules: ruleGroups, protocol } }: SectionProps) {
  return (
    <section id="rules" class={styles.part}>
      <h2 class="subhead">Rules</h2>
      {ruleGroups.map(({ role, rules }) => (
        <section key={role}>
          <h3>{role}</h3>
          <ul class={styles.list}>
            {rules.map((rule) => (
              <RuleEntry key={rule.id} rule={rule} protocol={protocol} />
            ))}
          </ul>
        </section>
      ))}
    </section>
  );
}

function RuleEntry({
  rule: { id, text, from: citation, without: harmWithoutRule },
  protocol,
}: {
  readonly rule: ReferenceRule;
  readonly protocol: string;
}) {
  return (
    <li id={id}>
      <p class="read">
        <Prose text={text} />{' '}
        <span class="quiet">
          <Prose text={`${citation.place ?? ''} [@${citation.source}]`} />
        </span>
      </p>
      {harmWithoutRule && (
        <p class={styles.harm}>
          <HarmText harm={harmWithoutRule} protocol={protocol} />
        </p>
      )}
    </li>
  );
}

/** Says what goes wrong without a rule or a piece of state, with a link to the lab if the lab can show it. */
function HarmText({
  harm: { text, broken: ruleToDisable },
  protocol,
}: {
  readonly harm: RuleHarm;
  readonly protocol: string;
}) {
  return (
    <>
      <Prose text={text} />
      {ruleToDisable !== undefined && (
        <>
          {' '}
          <a href={buildProtocolLabLink(protocol, ruleToDisable)}>See it in the lab</a>
        </>
      )}
    </>
  );
}
