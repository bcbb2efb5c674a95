/** Divides the browser tests into projects of Playwright: the first tier, and the slow tier's fixed and sharded parts. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Project } from '@playwright/test';

const SPECS = join(import.meta.dirname, 'specs');
const SUFFIX = '.spec.ts';

/** Spec files, each with parts of the titles of its tests or groups. */
type Table = Record<string, readonly string[]>;

/** Every title contains the empty text. */
const ALL = [''];

/**
 * `cargo xtask test`: the README's story, each place of the site, the drag, and the basic controls. Keep it that small.
 * It runs on the quick build, without Go's compiler and the command.
 */
const FIRST_TIER: Table = {
  diagram: ['a message is a line from'],
  grid: ['an entry that is clicked'],
  menus: ['a server is paused by its menu'],
  minimal: ALL,
  places: ALL,
  readme: ALL,
  recordings: ['a pasted trace opens'],
  'stage-state': ['a write goes to the leader', 'one finger draws a wall'],
  strokes: ['a second one makes a third group', 'dragged into a group'],
  time: ['Play lets time run'],
  walls: ['crosses a new wall stops there', 'dragged across a wall'],
};

/** The slow tests that every run of CI has. */
const FIXED: Table = {
  // The stored data of releases.
  'lessons-random': ['earlier releases'],
  progress: ALL,
  releases: ALL,
  // Security: policies, other origins, and untrusted text and code.
  bookmarks: ['their names as text'],
  builds: ['policy', 'without an origin'],
  'classic-script': ['policy', 'without an origin'],
  embedding: ['policy'],
  figure: ['policy'],
  'figure-publishing': ['sandbox'],
  'frame-messages': ['origin'],
  fuzz: ALL,
  hostile: ALL,
  hosting: ['policy', 'without an origin'],
  print: ['markup'],
  recipes: ['policy'],
  'recorded-logs': ['as text'],
  recordings: ['another origin'],
  security: ALL,
  tour: ['from its own host only'],
  'workshop-code': ['code that misbehaves', 'without security headers'],
};

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/**
 * Playwright matches them against a test's project, file, groups and title, joined by spaces.
 * Throws if a title has changed, so that no test moves to a shard unnoticed.
 */
function patterns(table: Table): RegExp[] {
  return Object.entries(table).flatMap(([name, parts]) => {
    const source = readFileSync(join(SPECS, name + SUFFIX), 'utf8');
    const missing = parts.find((part) => !source.includes(part));
    if (missing) throw new Error(`tiers.ts expects a test with "${missing}" in specs/${name}${SUFFIX}.`);
    return parts.map((part) => new RegExp(` ${literal(name + SUFFIX)} .*${literal(part)}`));
  });
}

/** Playwright compiles every file that a project matches, also one without a selected test. */
const files = (table: Table): string[] => Object.keys(table).map((name) => name + SUFFIX);

export function tiers(): Project[] {
  const [first, fixed] = [patterns(FIRST_TIER), patterns(FIXED)];
  const projects: Project[] = [
    { name: 'first', testMatch: files(FIRST_TIER), grep: first },
    { name: 'fixed', testMatch: files(FIXED), grep: fixed, grepInvert: first },
    { name: 'sharded', grepInvert: [...first, ...fixed] },
  ];
  // A run empties its folder, which would discard the screenshots of the run before it.
  return projects.map((project) => ({ ...project, outputDir: join('test-results', project.name ?? '') }));
}
