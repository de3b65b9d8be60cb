/**
 * Simulates network partitions between servers that each have their own loopback address, by dropping the packets
 * between two addresses. Unlike a proxy, this also cuts connections to addresses that the servers discover by
 * themselves.
 */
import { networkInterfaces } from 'node:os';
import type { Recorder } from '../recorder.ts';

export interface MachineNetwork {
  /**
   * Silently drops packets between two groups of IP addresses, in both directions. Returns a function that undoes this.
   */
  readonly block: (groupA: readonly string[], groupB: readonly string[]) => Promise<() => Promise<void>>;
}

export async function openMachineNetwork(recorder: Recorder): Promise<MachineNetwork> {
  if (Object.keys(networkInterfaces()).some((name) => name !== 'lo')) {
    throw new Error('This changes routing rules, so it runs only in the network namespace of `npm run field`.');
  }
  const runIpCommands = async (commands: readonly string[]): Promise<void> => {
    const { ok, output } = await recorder.run(`ip -batch - <<'END'\n${commands.join('\n')}\nEND`);
    if (!ok) throw new Error(output);
  };
  // The routing rule for local addresses has the highest priority (0), so move it down to make room for ours.
  await runIpCommands(['rule add pref 1000 lookup local', 'rule del pref 0']);
  const pendingUndos = new Set<() => Promise<void>>();
  recorder.addCleanUp(async () => {
    for (const undo of pendingUndos) await undo();
    await runIpCommands(['rule add pref 0 lookup local', 'rule del pref 1000']);
  });
  let blockCount = 0;
  return {
    block: async (groupA, groupB) => {
      blockCount += 1;
      const rules = groupA.flatMap((addressA) =>
        groupB.flatMap((addressB) => [`from ${addressA} to ${addressB}`, `from ${addressB} to ${addressA}`]),
      );
      // Each call gets its own priority, ahead of the local rule at 1000.
      const blackholeRules = rules.map((rule) => `pref ${blockCount} ${rule} blackhole`);
      await runIpCommands(blackholeRules.map((rule) => `rule add ${rule}`));
      const undo = async (): Promise<void> => {
        if (pendingUndos.delete(undo)) await runIpCommands(blackholeRules.map((rule) => `rule del ${rule}`));
      };
      pendingUndos.add(undo);
      return undo;
    },
  };
}
