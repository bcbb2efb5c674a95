/** The courses whose Raft the page can run. */

import type { Course } from './course';
import { mit } from './mit/course';

export const COURSES: readonly Course[] = [mit];
