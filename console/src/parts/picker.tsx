/**
 * A `Select` that does not drop a typed text when the user leaves it (CON-74). If the text is the name of exactly one
 * option, that option is chosen. Any other text stays, is marked, and keeps its form from being sent.
 */
import { Select, type SelectProps, Typography } from 'antd';
import type { DefaultOptionType } from 'antd/es/select';
import { createContext, use, useEffect, useEffectEvent, useState } from 'react';
import { spellingsOf } from '../../../src/domain/overview/search-terms.ts';
import { useTexts } from '../texts/language.ts';

/** A form provides this to count its pickers whose text has chosen nothing. */
export const UnchosenTexts = createContext<(change: (count: number) => number) => void>(() => {});

/** An option with `typedAs` is named by these texts instead of its label. */
const namesOf = ({ typedAs, label, value }: DefaultOptionType): unknown[] => typedAs ?? [label ?? value];

export function Picker<Value, Option extends DefaultOptionType = DefaultOptionType>(
  props: SelectProps<Value, Option>,
) {
  const { showSearch, options = [], mode, value, loading } = props;
  const { filters: words } = useTexts();
  const search = typeof showSearch === 'object' ? showSearch : {};
  const [typed, setTyped] = useState('');
  const [isLeft, setLeft] = useState(false);
  const type = (text: string) => {
    setTyped(text);
    search.onSearch?.(text);
  };
  const isUnchosen = isLeft && typed.trim() !== '';
  const spellings: unknown[] = spellingsOf(typed.trim());
  const named = isUnchosen
    ? options.filter((one) => namesOf(one).some((name) => spellings.includes(name)))
    : [];
  const meant = named.length === 1 ? named[0] : undefined;

  const choose = useEffectEvent((option: Option) => {
    type('');
    const chosen = mode === 'multiple' ? [...new Set([...(value as unknown[]), option.value])] : option.value;
    if (chosen !== value) props.onChange?.(chosen as Value, option);
  });
  // The server's options may arrive after the user has left.
  useEffect(() => {
    if (meant !== undefined) choose(meant);
  }, [meant]);

  const count = use(UnchosenTexts);
  const blocksForm = isUnchosen && meant === undefined;
  useEffect(() => {
    if (!blocksForm) return;
    count((before) => before + 1);
    return () => count((before) => before - 1);
  }, [blocksForm, count]);

  if (!showSearch) return <Select {...props} />;
  const isWrong = blocksForm && !loading;
  return (
    <>
      <Select
        {...props}
        {...(isWrong && { status: 'error', 'aria-invalid': true })}
        // `Select` empties its text when its list closes.
        showSearch={{
          ...search,
          autoClearSearchValue: false,
          searchValue: typed,
          onSearch: (text) => isLeft || type(text),
        }}
        onFocus={() => setLeft(false)}
        onBlur={() => setLeft(true)}
        onSelect={() => type('')}
        onInputKeyDown={({ key }) => key === 'Escape' && type('')}
        onClear={() => type('')}
      />
      {isWrong ? (
        <Typography.Text type="danger" role="alert" style={{ alignSelf: 'center' }}>
          {words.unchosen(typed.trim())}
        </Typography.Text>
      ) : null}
    </>
  );
}
