/** How captions name values, and when they may promise something. */

import { CAPTIONS } from '../../i18n/en/captions';
import { WORDS } from '../../i18n/format';
import { shorten } from '../../stage/entry-values';
import type { Situation } from './situation';

const VALUE_LENGTH_MAX = 16;
export const SEARCHED_ENTRIES_MAX = 8;
export const NAMED_VALUES_MAX = 3;

export const valueText = (value: string): string => shorten(value, VALUE_LENGTH_MAX);

export const valueList = (values: string[], hasMore = values.length > NAMED_VALUES_MAX): string =>
  WORDS.list(hasMore ? [...values.slice(0, NAMED_VALUES_MAX - 1), CAPTIONS.lost.others] : values);

export const guarantee = (now: Situation, text: string): string => (now.sound ? text : CAPTIONS.ruleOff);
