import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';

/** Finds a question or a drill by its id. It is `undefined` if it has left the course or is not on this device. */
export async function loadQuestion(content: ContentService, module: string, id: string): Promise<Item | undefined> {
  const written = (bank: CheckBank | null | undefined) => bank?.items.find((item) => item.id === id);
  const core = await content.check(module).catch(nullIfUnavailable);
  const drill = parseDrillId(id, core?.drills ?? []);
  if (drill) return (await loadDrills())?.(buildDrillMetadata(drill.family, drill.level, drill.seed));
  return written(core) ?? written((await content.deeper(module).catch(nullIfUnavailable))?.bank);
}
