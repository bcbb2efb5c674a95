import { ON_BY_DEFAULT, type Options, sizeIn, SIZES } from '../../engine/raft-options';
import { RULE_GROUPS } from '../../engine/rules';
import { TWIN } from '../../i18n/en/compare';
import { FEATURES } from '../../i18n/en/features';
import { RULES } from '../../i18n/en/rules';
import { WORDS } from '../../i18n/format';

/** One text for each setting of Setup, in a fixed order. */
function settings(options: Options): string[] {
  const { switched, rule, noSnapshots } = TWIN.options;
  return [
    ...Object.entries(WORDS.rules.names).map(([option, name]) =>
      switched(name, options[option as keyof Options] === true),
    ),
    ...ON_BY_DEFAULT.map((option) => switched(FEATURES.switches[option].name, options[option] ?? true)),
    options.snapshot_every ? WORDS.rules.snapshotsOn(options.snapshot_every) : noSnapshots,
    ...SIZES.map((size) =>
      `${FEATURES.sizes[size.option].name} ${sizeIn(options, size) / size.parts} ${size.unit === 'bytes' ? FEATURES.sizes.bytes : size.unit}`.trim(),
    ),
    ...RULE_GROUPS.flatMap(({ rules }) =>
      rules.map(([name]) => rule(RULES.list[name][0].replace(/[.。]$/, ''), !options.rules_off?.includes(name))),
    ),
  ];
}

/** Describes the settings in which `options` differ from `other`, such as "Pre-Vote on". Empty if there are none. */
export function optionDiff(options: Options, other: Options): string {
  const others = settings(other);
  return settings(options)
    .filter((text, at) => text !== others[at])
    .join(WORDS.sign.comma);
}
