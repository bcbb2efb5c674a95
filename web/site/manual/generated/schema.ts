/** Tables of a scenario's fields, from its JSON Schema. */

import { code, table } from './markdown';

/** The keywords of JSON Schema that the tables show. */
interface Schema {
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly $ref?: string;
  readonly anyOf?: readonly Schema[];
  readonly const?: string;
  readonly default?: unknown;
  readonly description?: string;
  readonly items?: Schema;
  readonly maximum?: number;
  readonly minimum?: number;
  readonly oneOf?: readonly Schema[];
  readonly prefixItems?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly type?: string;
}

const LARGE_BOUNDS = new Map([
  [2 ** 32 - 1, '2³²−1'],
  [2 ** 53 - 1, '2⁵³−1'],
]);

/** Most scenarios need only these types. The others follow by name. */
const FIRST_TYPES = ['WorldOptions', 'TimedInput', 'Input', 'Expectation', 'Initial', 'InitialServer'];

const bound = (value: number): string => LARGE_BOUNDS.get(value) ?? value.toLocaleString('en');

function valuesOf({ $ref, items, prefixItems, minimum = 0, maximum, type = '' }: Schema): string {
  const name = $ref?.split('/').at(-1);
  if (name) return `[${name}](#${name.toLowerCase()})`;
  if (items && prefixItems)
    return `a list that starts with ${prefixItems.map(valuesOf).join(', ')}, and continues with items of ${valuesOf(items)}`;
  if (items) return `list of ${items.type === 'integer' ? 'numbers ' : ''}${valuesOf(items)}`;
  return maximum === undefined ? type : `${bound(minimum)} to ${bound(maximum)}`;
}

/** Adds the default unless the description states it. An object's defaults are in its own table. */
function meaningOf(field: Schema, isRequired: boolean): string {
  // The range has its own column.
  const description = (field.description ?? '').replace(`, ${valuesOf(field)}.`, '.');
  const value = field.default;
  if (isRequired) return `Required. ${description}`;
  if (value === undefined || typeof value === 'object' || /default/i.test(description)) return description;
  return `${description} Default: ${code(JSON.stringify(value))}.`;
}

function fieldsTable({ properties = {}, required = [] }: Schema): string {
  // A constant field selects a variant, and is that variant's heading.
  const fields = Object.entries(properties).filter(([, field]) => field.const === undefined);
  fields.sort(([one], [other]) => Number(required.includes(other)) - Number(required.includes(one)));
  const rows = fields.map(([name, field]) => [code(name), valuesOf(field), meaningOf(field, required.includes(name))]);
  return rows.length > 0 ? table(['field', 'value', 'meaning'], rows) : '';
}

const kindOf = (variant: Schema): string => variant.properties?.['kind']?.const ?? '';

function variantSections(variants: readonly Schema[]): string[] {
  const links = variants.map(kindOf).map((kind) => `[${code(kind)}](#${kind})`);
  const sections = variants.flatMap((it) => [`#### ${code(kindOf(it))}`, it.description ?? '', fieldsTable(it)]);
  return [
    `Set ${code('kind')} to one of these names, and write its fields beside it: ${links.join(', ')}.`,
    ...sections,
  ];
}

function bodyOf(type: Schema): string[] {
  const choices = type.oneOf ?? type.anyOf;
  if (!choices) return [fieldsTable(type)];
  if (choices.every(({ properties }) => properties)) return variantSections(choices);
  if (choices.every(({ description }) => !description)) return choices.map((choice) => `- ${valuesOf(choice)}`);
  const rows = choices.map((it) => [it.const ? code(it.const) : valuesOf(it), it.description ?? '']);
  return [table(['value', 'meaning'], rows)];
}

export function fieldTables(source: string): string {
  const schema: Schema = JSON.parse(source);
  const types = schema.$defs ?? {};
  const sections = [...new Set([...FIRST_TYPES, ...Object.keys(types)])].flatMap((name) => {
    const type = types[name];
    return type ? [`### ${name}`, type.description ?? '', ...bodyOf(type)] : [];
  });
  return [fieldsTable(schema), ...sections].filter(Boolean).join('\n\n');
}
