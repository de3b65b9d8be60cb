import { findProgram, installPackages } from '#tests/support/programs.ts';

export const orcaPackages = ['orca', 'at-spi2-core', 'dbus-x11', 'xvfb', 'openbox', 'xdotool', 'procps'];

const isInstalled = (): boolean =>
  ['orca', 'dbus-daemon', 'Xvfb', 'openbox', 'xdotool', 'pgrep'].every((name) => findProgram([name])) &&
  findProgram([], ['/usr/libexec/at-spi-bus-launcher']) !== undefined;

/**
 * Installs Orca and its desktop if they're missing and installing is permitted. Returns whether they're now installed.
 */
export const ensureOrca = (): boolean => isInstalled() || (installPackages(orcaPackages) && isInstalled());
