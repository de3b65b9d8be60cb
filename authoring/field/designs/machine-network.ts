/**
 * Gives each server a loopback address of its own, and drops the packets between two addresses on demand. Unlike a
 * proxy, this also cuts the connections that servers open to addresses which they have found out by themselves.
 */
import { networkInterfaces } from 'node:os';
import type { Recorder } from '../recorder.ts';

export interface MachineNetwork {
  /** Drops packets silently in both directions, until the function that it returns is called. */
  readonly block: (some: readonly string[], others: readonly string[]) => Promise<() => Promise<void>>;
}

export async function openMachineNetwork(recorder: Recorder): Promise<MachineNetwork> {
  if (Object.keys(networkInterfaces()).some((name) => name !== 'lo')) {
    throw new Error('This changes routing rules, so it runs only in the network namespace of `npm run field`.');
  }
  const ip = async (commands: readonly string[]): Promise<void> => {
    const { ok, output } = await recorder.run(`ip -batch - <<'END'\n${commands.join('\n')}\nEND`);
    if (!ok) throw new Error(output);
  };
  // The rule for local addresses comes before all others, so it has to make room.
  await ip(['rule add pref 1000 lookup local', 'rule del pref 0']);
  const undos = new Set<() => Promise<void>>();
  recorder.atTheEnd(async () => {
    for (const undo of undos) await undo();
    await ip(['rule add pref 0 lookup local', 'rule del pref 1000']);
  });
  let blocks = 0;
  return {
    block: async (some, others) => {
      blocks += 1;
      const rules = some.flatMap((one) =>
        others.flatMap((other) => [`from ${one} to ${other}`, `from ${other} to ${one}`]),
      );
      const numbered = rules.map((rule) => `pref ${blocks} ${rule} blackhole`);
      await ip(numbered.map((rule) => `rule add ${rule}`));
      const undo = async (): Promise<void> => {
        if (undos.delete(undo)) await ip(numbered.map((rule) => `rule del ${rule}`));
      };
      undos.add(undo);
      return undo;
    },
  };
}
