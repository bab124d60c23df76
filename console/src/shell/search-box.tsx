/**
 * The search box on every page: finds households, pushes, payment orders and transfers. The search text may be a person's name, so
 * it is sent in the request's body and never in an address.
 */
import { SearchOutlined } from '@ant-design/icons';
import { AutoComplete, Flex, Input, type InputRef } from 'antd';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import type { Found } from '../api/client.ts';
import { findMonth } from '../find-month.ts';
import { useFormats } from '../formats.ts';
import { orderPath, partnerPath, pushPath, roofPath, stationPath, transferTrailPath } from '../links.ts';
import { usePushStateText } from '../pushes/push-state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { useFound } from './use-found.ts';

export function SearchBox() {
  const { search: words } = useTexts();
  const [typed, setTyped] = useState('');
  const [isEnterWaiting, setEnterWaiting] = useState(false);
  const input = useRef<InputRef>(null);
  const navigate = useNavigate();
  const { found } = useFound(typed);
  useSlashKey(() => input.current?.focus());
  const hasAnswer = found !== undefined;
  const options = useOptions(found, typed.trim());
  // The value of an option is the address of its page. When one is chosen, it must not become the text of the box.
  const paths = options.flatMap((group) => group.options.map(({ value }) => value));
  const open = (path: string) => {
    setTyped('');
    input.current?.blur();
    navigate(path);
  };
  useEffect(() => {
    if (!isEnterWaiting || !hasAnswer) return;
    setEnterWaiting(false);
    // Among several results, the user must choose, unless a reference names one transfer.
    if (paths.length === 1 || (found.transfers.length === 1 && namesTransfer(found))) open(paths[0]!);
  });
  return (
    <search style={{ flex: 1, maxWidth: 560 }}>
      <AutoComplete
        value={typed}
        options={options}
        onChange={(value: string) => {
          setEnterWaiting(false);
          setTyped(value.startsWith('/') && paths.includes(value) ? '' : value);
        }}
        onKeyDown={({ key, nativeEvent }) =>
          setEnterWaiting(key === 'Enter' && !nativeEvent.isComposing && !hasAnswer)
        }
        onBlur={() => setEnterWaiting(false)}
        onSelect={(path: string) => open(path)}
        defaultActiveFirstOption
        popupMatchSelectWidth={560}
        // Outside the sticky header, the list would scroll with the page and then jump back.
        getPopupContainer={(box: HTMLElement) => box.parentElement!}
        notFoundContent={hasAnswer ? words.nothing : null}
        style={{ width: '100%' }}
      >
        <Input
          ref={input}
          size="large"
          allowClear
          aria-label={words.label}
          placeholder={words.label}
          prefix={<SearchOutlined aria-hidden="true" />}
          suffix={<kbd title={words.hint}>/</kbd>}
        />
      </AutoComplete>
    </search>
  );
}

interface Option {
  readonly value: string;
  readonly label: ReactNode;
}

function useOptions(found: Found | undefined, searchText: string): { label: string; options: Option[] }[] {
  const { search: words } = useTexts();
  const pushStateText = usePushStateText();
  const formats = useFormats();
  if (found === undefined) return [];
  // If the search text names a month, the link to a station opens this month.
  const month = findMonth(searchText);
  const matchedText = ({ matchedBy, matched }: Found['stations'][number]) =>
    [words.matchedBy[matchedBy], matched].filter(Boolean).join(' ');
  const groups = [
    {
      label: found.moreStations ? `${words.stations} · ${words.more}` : words.stations,
      options: found.stations.map((station) => ({
        value: stationPath(station.stationId, month),
        label: (
          <OptionLabel
            main={station.householdName ?? station.partnerStationNo}
            side={[matchedText(station), station.partnerStationNo, station.partnerName]
              .filter(Boolean)
              .join(' · ')}
          />
        ),
      })),
    },
    {
      label: words.unmapped,
      options: (found.unmappedStations ?? []).map(
        ({ platformStationId, platformStationNo, householdName }) => ({
          value: roofPath(platformStationId),
          label: <OptionLabel main={householdName ?? platformStationNo} side={platformStationNo} />,
        }),
      ),
    },
    {
      label: words.partners,
      options: found.partners.map((partner) => ({
        value: partnerPath(partner.partnerOrgId),
        label: <OptionLabel main={partner.name} side={partner.orgCode} />,
      })),
    },
    {
      label: words.pushes,
      options: found.pushes.map((push) => ({
        value: pushPath(push.pushId),
        label: (
          <OptionLabel
            main={words.push(push.pushNo)}
            side={`${push.partnerName ?? ''} · ${formats.time(push.acceptedAt)} · ${pushStateText(push)}`}
          />
        ),
      })),
    },
    {
      label: words.orders,
      options: found.paymentOrders.map((order) => ({
        value: orderPath(order.paymentOrderId),
        label: (
          <OptionLabel
            main={order.orderNo}
            side={`${order.partnerName ?? ''} · ${formats.time(order.createTime)}`}
          />
        ),
      })),
    },
    {
      label: words.transfers,
      // Only a bank's number fits so many transfers, so this search text is no name and may stand in an address.
      options:
        found.moreTransfers && found.transfers.length > 0
          ? [
              {
                value: transferTrailPath(searchText),
                label: <OptionLabel main={words.allTransfers} side={searchText} />,
              },
            ]
          : found.transfers.map(({ reference, householdName, amount }) => ({
              value: transferTrailPath(reference),
              label: (
                <OptionLabel
                  main={reference}
                  side={[householdName, formats.money(amount)].filter(Boolean).join(' · ')}
                />
              ),
            })),
    },
  ];
  // The transfers are the last group. Enter opens the first option.
  if (namesTransfer(found)) groups.unshift(groups.pop()!);
  return groups.filter(({ options }) => options.length > 0);
}

/** A bank's serial number does not count, because it may also be a station number. */
function namesTransfer({ transfers, stations }: Found): boolean {
  return transfers.length > 0 && stations.some(({ matchedBy }) => matchedBy === 'PAYMENT_REFERENCE');
}

function OptionLabel({ main, side }: { main: string; side: string }) {
  return (
    <Flex justify="space-between" gap={16}>
      <span>{main}</span>
      <span className="soft">{side}</span>
    </Flex>
  );
}

/** The "/" key moves the focus to the search box, unless the user is typing in another field. */
function useSlashKey(focus: () => void): void {
  const latest = useRef(focus);
  latest.current = focus;
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const target = event.target as HTMLElement;
      if (event.key !== '/' || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) || target.isContentEditable)
        return;
      event.preventDefault();
      latest.current();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
}
