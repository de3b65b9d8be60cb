import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';

/**
 * Loads a question from the module's core bank (`content.check`) or the bank for its optional sections
 * (`content.deeper`), or regenerates a drill from the seed in its ID. Returns `undefined` if it's been removed from the
 * course or isn't on this device.
 */
export async function loadQuestion(content: ContentService, moduleId: string, id: string): Promise<Item | undefined> {
  const findInBank = (bank: CheckBank | null | undefined) => bank?.items.find((item) => item.id === id);
  const coreBank = await content.check(moduleId).catch(nullIfUnavailable);
  const drill = parseDrillId(id, coreBank?.drills ?? []);
  if (drill) return (await loadDrills())?.(buildDrillMetadata(drill.family, drill.level, drill.seed));
  return findInBank(coreBank) ?? findInBank((await content.deeper(moduleId).catch(nullIfUnavailable))?.bank);
}
