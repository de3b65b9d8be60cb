import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';

/**
 * Finds a question or drill by its ID. Returns `undefined` if it's been removed from the course or isn't on this
 * device.
 */
export async function loadQuestion(content: ContentService, module: string, id: string): Promise<Item | undefined> {
  const findInBank = (bank: CheckBank | null | undefined) => bank?.items.find((item) => item.id === id);
  const coreBank = await content.check(module).catch(nullIfUnavailable);
  const drill = parseDrillId(id, coreBank?.drills ?? []);
  if (drill) return (await loadDrills())?.(buildDrillMetadata(drill.family, drill.level, drill.seed));
  return findInBank(coreBank) ?? findInBank((await content.deeper(module).catch(nullIfUnavailable))?.bank);
}
