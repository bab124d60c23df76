import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { FIELD_NAMES } from '../../../src/domain/register/fields.ts';
import { showHouseholdPlacesOptions } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { Picker } from '../parts/picker.tsx';
import { useLanguage } from '../texts/language.ts';

export const PLACE_LEVELS = ['township', 'village'] as const;

/**
 * Filters by township and village. Choosing a township clears the village, and offers only its own (REG-13).
 * A county is set only to tell two villages of one name apart, so any change clears it.
 */
export function PlaceFilter() {
  const { language } = useLanguage();
  const [chosen, change] = useFilters([...PLACE_LEVELS, 'county']);
  const places = useQuery({
    ...showHouseholdPlacesOptions({ query: { township: chosen.township } }),
    placeholderData: keepPreviousData,
  });
  return PLACE_LEVELS.map((level) => (
    <Picker
      key={level}
      showSearch
      allowClear
      aria-label={FIELD_NAMES[level][language]}
      placeholder={FIELD_NAMES[level][language]}
      loading={places.isFetching}
      status={places.isError ? 'error' : ''}
      value={chosen[level] ?? null}
      onChange={(name) => change({ county: null, village: null, [level]: name ?? null })}
      options={(places.data?.[`${level}s`] ?? []).map((value) => ({ value }))}
      style={{ width: 120 }}
      popupMatchSelectWidth={false}
    />
  ));
}
