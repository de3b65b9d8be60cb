import { useId, useState } from 'preact/hooks';
import { generateSyncKey } from '#optional/sync/services/sync-code.ts';
import {
  type AccessFieldError,
  toAccessFields,
  type AccessFields,
  parseAccessFields,
  getRemoteWebUrl,
} from '#optional/sync/services/access-fields.ts';
import type { Pairing, RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { CollapsibleCorsSettings, StorageInstructions } from './instructions.tsx';
import { syncCodeErrorMessages } from './sync-error-messages.ts';
import { FormErrorNotice } from './form-error-notice.tsx';
import styles from './sync-screen.module.css';
import { type SyncConnectProps, useSyncConnect } from './use-sync-connect.ts';

type StorageKind = RemoteAccess['kind'];

interface FieldSpec {
  readonly name: keyof AccessFields;
  readonly label: string;
  readonly hint?: string;
}

const storageKindOptions: readonly { readonly id: StorageKind; readonly text: string }[] = [
  { id: 'github', text: 'GitHub repository' },
  { id: 'gitea', text: 'Gitea, Forgejo or Codeberg repository' },
  { id: 's3', text: 'S3-compatible bucket' },
];

const tokenField: FieldSpec = { name: 'secret', label: 'Token' };
const fieldsByKind: Readonly<Record<StorageKind, readonly FieldSpec[]>> = {
  github: [
    { name: 'address', label: 'Repository', hint: 'For example https://github.com/you/quorum-progress' },
    tokenField,
  ],
  gitea: [
    { name: 'address', label: 'Repository', hint: 'For example https://git.example.org/you/quorum-progress' },
    tokenField,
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

const emptyFields: AccessFields = { address: '', region: '', accessKeyId: '', secret: '' };

const errorMessages: Readonly<Record<AccessFieldError['kind'], string>> = {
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

const KEEP_SECRET_HINT = 'Leave it empty to keep the current one.';

/**
 * A form for the sync storage's URL and credentials. A pairing is those details plus the encryption key. If
 * `existingPairing` is set, the form edits that pairing and keeps its key.
 */
export function AccessForm({ existingPairing, ...props }: SyncConnectProps & { readonly existingPairing?: Pairing }) {
  const id = useId();
  const [kind, setKind] = useState<StorageKind>(existingPairing?.access.kind ?? 'github');
  const [fields, setFields] = useState(existingPairing ? toAccessFields(existingPairing.access) : emptyFields);
  const [errors, setErrors] = useState<readonly AccessFieldError[]>([]);
  const { isBusy, failure, connect, confirmDialog, clearFailure } = useSyncConnect(props);
  const submit = (event: Event) => {
    event.preventDefault();
    const accessResult = parseAccessFields(kind, fields, existingPairing?.access);
    setErrors(accessResult.ok ? [] : accessResult.error);
    clearFailure();
    // If the URL hasn't changed, the storage has worked before, which affects how a failure is explained.
    const hasWorked =
      accessResult.ok &&
      existingPairing !== undefined &&
      getRemoteWebUrl(accessResult.value) === getRemoteWebUrl(existingPairing.access);
    if (accessResult.ok) {
      const key = existingPairing?.key ?? generateSyncKey();
      void connect({ access: accessResult.value, key }, { isCodeKept: false, hasWorked });
    }
    // Otherwise, focus the first invalid field. Wait until its error has rendered, so that screen readers announce
    // both.
    else setTimeout(() => document.getElementById(`${id}-${accessResult.error[0]?.field}`)?.focus());
  };
  const selectKind = (selectedKind: string) => {
    setKind(selectedKind as StorageKind);
    setErrors([]);
    clearFailure();
  };
  return (
    <form class="stack loose" onSubmit={submit} noValidate>
      {!existingPairing && (
        <>
          <p id={id}>Where do you want to store your progress?</p>
          <OptionList labelledBy={id} options={storageKindOptions} chosen={kind} onChoose={selectKind} />
          <StorageInstructions kind={kind} />
        </>
      )}
      {fieldsByKind[kind].map(({ name, label, hint }) => {
        const error = errors.find(({ field }) => field === name);
        const note = [
          error && errorMessages[error.kind],
          hint ?? (existingPairing && !error && name === 'secret' && KEEP_SECRET_HINT),
        ]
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
              onInput={({ currentTarget: { value } }) =>
                setFields((previousFields) => ({ ...previousFields, [name]: value }))
              }
            />
            <p class={error ? styles.error : `quiet ${styles.long}`} id={`${id}-${name}-note`} hidden={note === ''}>
              {note}
            </p>
          </div>
        );
      })}
      <Button type="submit" variant="go" isDisabled={isBusy}>
        {getSubmitLabel(isBusy, Boolean(existingPairing))}
      </Button>
      <FormErrorNotice outcome={failure} />
      {existingPairing && (
        <Disclosure summary="How to prepare the storage">
          <StorageInstructions kind={kind} />
        </Disclosure>
      )}
      {existingPairing && failure?.problem.kind === 'no-cors' && <CollapsibleCorsSettings kind={kind} />}
      {confirmDialog}
    </form>
  );
}

function getSubmitLabel(isBusy: boolean, isEditing: boolean): string {
  if (isBusy) return 'Testing the connection…';
  return isEditing ? 'Test and save' : 'Test and enable';
}
