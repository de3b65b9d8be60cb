/** Screens can't import storage, so they get these from here. */
export { runInterruptibleAction, isInterrupted } from '#device/storage/interruptible.ts';
