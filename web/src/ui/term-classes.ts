import { TERM_COLOURS, termHatch } from './theme';

/** The classes of `styles/terms.css` that give an element a term's colour and hatch. */
export const termClasses = (term: number): string => `t${((term - 1) % TERM_COLOURS.length) + 1} h${termHatch(term)}`;
