/** Assembles the catalogue of one build. It runs in Node. */

import { type Catalogue, type Chapter, CHAPTER_NAMES, type Item } from '../../src/catalogue/catalogue';
import { STORIES } from '../../src/views/story/library';
import { BY_CHAPTER, BY_LESSON, type NamesByKind } from './placement';
import {
  type CourseFile,
  readAnswers,
  readChanges,
  readCourse,
  readEssays,
  readLesson,
  readScenes,
  readSections,
  readStages,
  type UnplacedItem,
} from './sources';

/** The constants by which features/index.ts lists the features of a build. */
export interface Build {
  readonly kind: 'site' | 'script' | 'file';
  readonly withLessons: boolean;
}

/** `root` is the repository's folder. */
export function assembleCatalogue(root: string, build: Build = { kind: 'site', withLessons: true }): Catalogue {
  const course = readCourse(root);
  const chapters = namedChapters(course);
  const essays = build.kind === 'site' ? readEssays(root) : [];
  const found = [
    ...essays.flatMap((essay) => readSections(root, essay)),
    ...chapters.flatMap(({ lessons }) => lessons.map((name) => readLesson(root, name))),
    ...readAnswers(root),
    ...readScenes(root),
    ...readChanges(),
    ...readStages(),
  ];
  const listed = mergeRepeatedScenes(found.filter((item) => canOpen(build, item)));
  const placed = listed.flatMap((item) => place(item, chapters) ?? []);
  const items = CHAPTER_NAMES.flatMap((name) => placed.filter(({ chapter }) => chapter === name));
  return { chapters, tour: course.tour, essays, items };
}

function namedChapters({ chapters }: CourseFile): Chapter[] {
  return chapters.map((chapter, at) => {
    const name = CHAPTER_NAMES[at];
    if (!name) throw new Error(`The chapter "${chapter.title.en}" has no name; expected one in CHAPTER_NAMES.`);
    return { name, ...chapter };
  });
}

function canOpen({ kind, withLessons }: Build, item: UnplacedItem): boolean {
  if (item.kind === 'lesson' || item.kind === 'answer') return withLessons;
  if (item.kind === 'scene' || kind === 'site') return true;
  // Only the site runs code. Other builds can play the stored story of a rule.
  const hasStories = kind === 'script' || withLessons;
  return hasStories && item.rule !== undefined && item.rule in STORIES;
}

/** An answer stands for the scene with its title. */
function mergeRepeatedScenes(items: readonly UnplacedItem[]): UnplacedItem[] {
  return items.flatMap((item) => {
    const twins = items.filter(({ title }) => title.en === item.title.en);
    const [scene, answer] = ['scene', 'answer'].map((kind) => twins.find((twin) => twin.kind === kind));
    if (item === scene && answer) return [];
    return item === answer && scene ? { ...item, scene: scene.name } : item;
  });
}

/** An item without a place is left out, so that a draft still builds. web/test/catalogue.test.ts reports it. */
function place(item: UnplacedItem, chapters: readonly Chapter[]): Item | undefined {
  const isIn = (names: NamesByKind | undefined): boolean => names?.[item.kind]?.includes(item.name) ?? false;
  const lesson = item.lesson ?? Object.keys(BY_LESSON).find((name) => isIn(BY_LESSON[name]));
  const chapter =
    chapters.find(({ name }) => isIn(BY_CHAPTER[name])) ??
    chapters.find(({ lessons }) => lesson && lessons.includes(lesson));
  return chapter && { id: `${item.kind}:${item.name}`, ...item, chapter: chapter.name, ...(lesson && { lesson }) };
}
