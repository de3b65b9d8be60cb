import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import { compileFixture } from '#tests/authoring/compiled-fixture.ts';
import { validFixture, type CourseFixture } from '#tests/authoring/fixture.ts';

/**
 * Creates a content service for a small test course. It has one module, 9.1, with every kind of question. `modify` can
 * change the course before it's compiled.
 */
export function fixtureContent(modify: (fixture: CourseFixture) => void = () => {}): ContentService {
  const fixture = validFixture();
  modify(fixture);
  const files = compileFixture(fixture);
  return createContentService(new Set(files.keys()), async (name) => structuredClone(files.get(name)));
}
