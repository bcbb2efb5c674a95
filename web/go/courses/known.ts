/** The courses whose Raft the page can run. */

import { cmu440, cmu440WithMake } from './cmu440/course';
import { cmu736, cmu736WithControl } from './cmu736/course';
import type { Course } from './course';
import { mit } from './mit/course';
import { tinykv } from './tinykv/course';

export const COURSES: readonly Course[] = [mit, tinykv, cmu440, cmu440WithMake, cmu736, cmu736WithControl];
