import { useId, useState } from 'preact/hooks';
import { generateSyncKey } from '#device/services/sync/sync-code.ts';
import {
  type AccessFieldError,
  toAccessFields,
  type AccessFields,
  parseAccessFields,
  getRemoteWebUrl,
} from '#device/services/sync/access-fields.ts';
import type { Pairing, RemoteAccess } from '#device/services/sync/sync-service.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { CollapsibleCorsSettings, StorageInstructions } from './instructions.tsx';
import { syncCodeErrorMessages } from '#view/features/sync/sync-error-messages.ts';
import { FormErrorNotice } from './form-error-notice.tsx';
import styles from './sync-screen.module.css';
import { type SyncConnectProps, useSyncConnect } from './use-sync-connect.ts';

type Kind = RemoteAccess['kind'];

interface Field {
  readonly name: keyof AccessFields;
  readonly label: string;
  readonly hint?: string;
}

const kinds: readonly { readonly id: Kind; readonly text: string }[] = [
  { id: 'github', text: 'GitHub repository' },
  { id: 'gitea', text: 'Gitea, Forgejo or Codeberg repository' },
  { id: 's3', text: 'S3-compatible bucket' },
];

const token: Field = { name: 'secret', label: 'Token' };
const fieldsByKind: Readonly<Record<Kind, readonly Field[]>> = {
  github: [{ name: 'address', label: 'Repository', hint: 'For example https://github.com/you/quorum-progress' }, token],
  gitea: [
    { name: 'address', label: 'Repository', hint: 'For example https://git.example.org/you/quorum-progress' },
    token,
  ],
  s3: [
    {
      name: 'address',
      label: 'Bucket URL',
      hint: 'For example https://my-bucket.s3.eu-west-1.amazonaws.com, optionally followed by a folder',
    },
    { name: 'region', label: 'Region', hint: 'You can usually leave this empty, because Quorum asks the server.' },
    { name: 'accessKeyId', label: 'Access key ID' },
    { name: 'secret', label: 'Secret access key' },
  ],
};

const blank: AccessFields = { address: '', region: '', accessKeyId: '', secret: '' };

const errorWords: Readonly<Record<AccessFieldError['kind'], string>> = {
  missing: 'This field is required.',
  insecure: syncCodeErrorMessages.insecure,
  malformed: 'This contains a space or another invalid character. Copy it again.',
  'has-password': 'This URL contains a password or a token. Remove it, because it has its own field.',
  'no-server': 'This doesn’t say which server to use. Enter the full URL, starting with https://.',
  'no-repository': 'This URL doesn’t point to a repository. Open the repository, and copy its URL.',
  'is-github': 'This repository is on GitHub, so choose that storage type.',
  'is-gitea': 'This repository is on Gitea, Forgejo or Codeberg, so choose that storage type.',
  'unsupported-service': 'Quorum can’t sync with GitLab or Bitbucket. Use one of the supported storage types.',
  'other-server': 'Enter this again, because Quorum won’t send the saved one to a different server.',
};

const KEEPS_SECRET = 'Leave it empty to keep the current one.';

/** Asks where the storage is. With an `earlier` pairing, it changes that one and keeps its key. */
export function AccessForm({ earlier, ...props }: SyncConnectProps & { readonly earlier?: Pairing }) {
  const id = useId();
  const [kind, setKind] = useState<Kind>(earlier?.access.kind ?? 'github');
  const [fields, setFields] = useState(earlier ? toAccessFields(earlier.access) : blank);
  const [errors, setErrors] = useState<readonly AccessFieldError[]>([]);
  // A test whose answer was lost may have left a file, so the next one has to use the same key.
  const [key] = useState(() => earlier?.key ?? generateSyncKey());
  const { isBusy, failure, connect } = useSyncConnect(props);
  const submit = (event: Event) => {
    event.preventDefault();
    const access = parseAccessFields(kind, fields, earlier?.access);
    setErrors(access.ok ? [] : access.error);
    const hasWorked =
      access.ok && earlier !== undefined && getRemoteWebUrl(access.value) === getRemoteWebUrl(earlier.access);
    if (access.ok) void connect({ access: access.value, key }, { isCodeKept: false, hasWorked });
    // The field gets the focus once it is described by its error.
    else setTimeout(() => document.getElementById(`${id}-${access.error[0]?.field}`)?.focus());
  };
  const choose = (chosen: string) => {
    setKind(chosen as Kind);
    setErrors([]);
  };
  return (
    <form class="stack loose" onSubmit={submit} noValidate>
      {!earlier && (
        <>
          <p id={id}>Where do you want to store your progress?</p>
          <OptionList labelledBy={id} options={kinds} chosen={kind} onChoose={choose} />
          <StorageInstructions kind={kind} />
        </>
      )}
      {fieldsByKind[kind].map(({ name, label, hint }) => {
        const error = errors.find(({ field }) => field === name);
        const note = [error && errorWords[error.kind], hint ?? (earlier && !error && name === 'secret' && KEEPS_SECRET)]
          .filter(Boolean)
          .join(' ');
        return (
          <div class="field" key={name}>
            <label for={`${id}-${name}`}>{label}</label>
            <input
              id={`${id}-${name}`}
              {...(name === 'secret' ? { type: 'password' } : { type: 'text' })}
              inputMode={name === 'address' ? 'url' : 'text'}
              autoComplete="off"
              autoCapitalize="off"
              spellcheck={false}
              value={fields[name]}
              aria-invalid={error !== undefined}
              aria-describedby={`${id}-${name}-note`}
              onInput={({ currentTarget: { value } }) => setFields((before) => ({ ...before, [name]: value }))}
            />
            <p class={error ? styles.error : `quiet ${styles.long}`} id={`${id}-${name}-note`} hidden={note === ''}>
              {note}
            </p>
          </div>
        );
      })}
      <Button type="submit" variant="go" isDisabled={isBusy}>
        {submitLabel(isBusy, Boolean(earlier))}
      </Button>
      <FormErrorNotice outcome={failure} />
      {earlier && (
        <Disclosure summary="How to prepare the storage">
          <StorageInstructions kind={kind} />
        </Disclosure>
      )}
      {earlier && failure?.problem.kind === 'no-cors' && <CollapsibleCorsSettings kind={kind} />}
    </form>
  );
}

function submitLabel(isBusy: boolean, isChange: boolean): string {
  if (isBusy) return 'Testing the connection…';
  return isChange ? 'Test and save' : 'Test and enable';
}
