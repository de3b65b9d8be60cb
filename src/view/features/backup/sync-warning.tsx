import { useServices } from '#device/services/services.ts';

/** Warns before a restore that it can't be undone once it has been synced. */
export function SyncWarning() {
  if (!useServices().sync.isOn()) return null;
  return (
    <p>
      Sync is on, so the next sync will upload what you restore and send it to your other devices. After that, the
      restore can’t be undone.
    </p>
  );
}
