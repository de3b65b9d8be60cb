/** Setup instructions for each kind of sync storage, granting only the permissions that sync needs. */
import { siteOrigin } from '#device/services/browser/navigation-service.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { CodeBlock } from '#view/ui/text/code-block.tsx';
import { s3Providers } from './s3-providers.ts';
import { buildCorsCommand, buildCorsRule, buildGiteaCorsConfig } from './cors-rule.ts';
import styles from './sync-screen.module.css';

interface StorageKindProps {
  readonly kind: RemoteAccess['kind'];
}

/** Pretty-prints a value as lines of JSON, keeping each array of strings on one line. */
const prettyPrintJsonAsLines = (value: unknown): readonly string[] =>
  JSON.stringify(value, null, 2)
    // Matches a multi-line array that contains only strings, and rewrites it as `["GET", "PUT"]`.
    .replace(/\[\s+("[^[\]{}]*")\s+\]/g, (_match, items: string) => `[${items.replace(/\s*\n\s*/g, ' ')}]`)
    .split('\n');

const s3AccessPolicy = {
  Version: '2012-10-17',
  Statement: [
    { Effect: 'Allow', Action: ['s3:ListBucket'], Resource: 'arn:aws:s3:::my-bucket' },
    { Effect: 'Allow', Action: ['s3:GetObject', 's3:PutObject'], Resource: 'arn:aws:s3:::my-bucket/quorum/*' },
  ],
};

/**
 * The link asks for a token with no expiry, because the default is 30 days and a browser can't read the date to warn
 * the learner. It doesn't prefill any permission, because that reportedly preselects all of the learner's repositories.
 */
const NEW_GITHUB_TOKEN_URL = 'https://github.com/settings/personal-access-tokens/new?name=Quorum&expires_in=none';

export function StorageInstructions({ kind }: StorageKindProps) {
  if (kind === 'github') {
    return (
      <ol class={`bullets ${styles.steps}`}>
        <li>
          <a href="https://github.com/new" target="_blank" rel="noreferrer">
            Create a repository
          </a>
          , and make it <b>private</b>. It can stay empty.
        </li>
        <li>
          <a href={NEW_GITHUB_TOKEN_URL} target="_blank" rel="noreferrer">
            Create a fine-grained token
          </a>
          , and check that Expiration says <b>No expiration</b>. Sync stops on the day a token expires, which is after
          30 days unless you change it, and Quorum can’t warn you beforehand.
        </li>
        <li>
          Under Repository access, choose <b>Only select repositories</b> and pick the new one. Give the token one
          permission, <b>Contents: Read and write</b>.
        </li>
      </ol>
    );
  }
  if (kind === 'gitea') {
    return (
      <ol class={`bullets ${styles.steps}`}>
        <li>
          Create a <b>private</b> repository. It can stay empty.
        </li>
        <li>
          Under Settings, Applications, generate a token with one permission, <b>repository: Read and Write</b>. It can
          access all of the account’s repositories, so an account just for Quorum is safest.
        </li>
        <li>
          Ask the administrator to enable CORS if it isn’t already enabled. On a public server such as Codeberg, try
          without this step first.
          <CorsSettings kind={kind} />
        </li>
      </ol>
    );
  }
  // The remaining kind is `s3`.
  return (
    <ol class={`bullets ${styles.steps}`}>
      <li>
        Create a <b>private</b> bucket.
      </li>
      <li>
        Create an access key that can only list this bucket, and get and put objects in its “quorum” folder.
        <Disclosure summary="Access policy">
          <CodeBlock
            language="json"
            lines={prettyPrintJsonAsLines(s3AccessPolicy)}
            caption="Fill in your bucket’s name, and your folder if you use one"
          />
        </Disclosure>
      </li>
      <li>
        Add this rule to the bucket’s CORS rules, so that this site can access it.
        <CorsSettings kind={kind} />
        <Disclosure summary="How to do that on your service">
          <ul class={`bullets ${styles.long}`}>
            {s3Providers.map(({ name, urlTemplate, corsInstructions }) => (
              <li key={name}>
                <b>{name}:</b> {urlTemplate}. {corsInstructions}
              </li>
            ))}
          </ul>
          <CodeBlock
            language="shell"
            lines={buildCorsCommand(siteOrigin())}
            caption="This command adds the rule and keeps any others"
          />
        </Disclosure>
      </li>
    </ol>
  );
}

/** Shows the CORS settings that this kind of storage needs. GitHub doesn't need any. */
export function CorsSettings({ kind }: StorageKindProps) {
  if (kind === 'github') return null;
  return kind === 's3' ? (
    <CodeBlock language="json" lines={prettyPrintJsonAsLines([buildCorsRule(siteOrigin())])} caption="CORS rule" />
  ) : (
    <CodeBlock
      language="text"
      lines={buildGiteaCorsConfig(siteOrigin())}
      caption="In app.ini. If ALLOW_DOMAIN is already set, add this site to it"
    />
  );
}

/**
 * Shown when storage that has worked before can't be reached. It's collapsed because an outage is more likely than a
 * change to the CORS settings.
 */
export function CollapsibleCorsSettings({ kind }: StorageKindProps) {
  if (kind === 'github') return null;
  return (
    <Disclosure summary="Required CORS settings">
      <CorsSettings kind={kind} />
    </Disclosure>
  );
}
