import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import { compileFixture } from '#tests/authoring/compiled-fixture.ts';
import { validFixture, type CourseFixture } from '#tests/authoring/fixture.ts';

/**
 * A small course for tests, in the form in which the app loads it. It has one module, 9.1, with every kind of question.
 */
export function fixtureContent(change: (fixture: CourseFixture) => void = () => {}): ContentService {
  const fixture = validFixture();
  change(fixture);
  const files = compileFixture(fixture);
  return createContentService(new Set(files.keys()), async (name) => structuredClone(files.get(name)));
}
