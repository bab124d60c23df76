/** Changes a partner's basis of payment. The dialog first shows from when, and the rent that no bill would pay (AMT-2). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Checkbox, Flex } from 'antd';
import dayjs from 'dayjs';
import { useState } from 'react';
import { FIRST_BILL_MONTH } from '../../../src/domain/month.ts';
import {
  type BasisChange,
  changePartner,
  type ListedPartner,
  previewBasisChangeOptions,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { DateInput } from '../parts/date-input.tsx';
import { Field } from '../parts/field.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';

export function ChangeBasis({ partner: { partnerOrgId, paymentBasis } }: { partner: ListedPartner }) {
  const { paymentTerms: words, paymentBases } = useTexts();
  const formats = useFormats();
  const path = { partnerOrgId };
  const other = paymentBasis === 'RENT' ? 'PROPOSAL' : 'RENT';
  // The preview reads all the partner's bills, so it is loaded only for the dialog.
  const [wasOpened, setOpened] = useState(false);
  const [chosenMonth, setChosenMonth] = useState<string | null>(null);
  const [confirmedAmount, setConfirmedAmount] = useState<string | null>(null);
  const query = useQuery({
    ...previewBasisChangeOptions({ path, query: chosenMonth === null ? {} : { fromMonth: chosenMonth } }),
    enabled: wasOpened,
    staleTime: 0,
  });
  const preview = query.data;
  const isConfirmed = preview?.withheld.amount === confirmedAmount;
  const change = async (reason: string) => {
    const { fromMonth: paymentBasisFrom, withheld } = preview!;
    const body = { paymentBasis: other, paymentBasisFrom, withheldRent: withheld.amount, reason } as const;
    await changePartner({ path, body, throwOnError: true });
    setOpened(false);
  };
  const about = (
    <Flex vertical gap={12}>
      <div>
        <strong>{words.changesBasis(paymentBases[paymentBasis], paymentBases[other])}</strong>
        <div className="soft">{words.basisExamples[other]}</div>
      </div>
      <span>{words.basisEffect}</span>
      <Field
        label={words.fromMonth}
        hint={
          preview &&
          (preview.earliestMonth === null
            ? words.anyMonth
            : words.earliest(formats.month(preview.earliestMonth)))
        }
      >
        {(field) => {
          const month = chosenMonth ?? preview?.fromMonth ?? null;
          return (
            <DateInput
              {...field}
              picker="month"
              placeholder={words.allMonths}
              minDate={dayjs(`${preview?.earliestMonth ?? FIRST_BILL_MONTH}-01`)}
              value={month === null ? null : dayjs(`${month}-01`)}
              onChange={(chosen) => setChosenMonth(chosen?.format('YYYY-MM') ?? null)}
              style={{ width: 180, display: 'flex' }}
            />
          );
        }}
      </Field>
      <Loaded query={query}>
        {(loaded) =>
          loaded.withheld.stations === 0 ? (
            other === 'RENT' && <span>{words.nothingWithheld}</span>
          ) : (
            <>
              <WithheldRent preview={loaded} />
              <Checkbox
                checked={isConfirmed}
                onChange={({ target }) => setConfirmedAmount(target.checked ? loaded.withheld.amount : null)}
              >
                {words.confirmWithheld(formats.money(loaded.withheld.amount))}
              </Checkbox>
            </>
          )
        }
      </Loaded>
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeBasis}
      title={words.basis}
      about={about}
      reason="required"
      ready={preview !== undefined && !query.isFetching && (preview.withheld.stations === 0 || isConfirmed)}
      button={{ size: 'small' }}
      onOpen={() => {
        setChosenMonth(null);
        setConfirmedAmount(null);
        if (wasOpened && chosenMonth === null) void query.refetch();
        setOpened(true);
      }}
      run={change}
    />
  );
}

function WithheldRent({ preview: { withheld, largest } }: { preview: BasisChange }) {
  const { paymentTerms: words } = useTexts();
  const formats = useFormats();
  return (
    <Alert
      type="warning"
      title={words.withheld(formats.count(withheld.stations), formats.money(withheld.amount))}
      description={
        <Flex vertical gap={8}>
          {words.withheldAbout}
          <table className="sum">
            <tbody>
              {largest.map((station) => (
                <tr key={station.stationId}>
                  <th scope="row">
                    {[station.householdName, station.partnerStationNo].filter(Boolean).join(' · ')}
                  </th>
                  <td>
                    <Amount value={station.amount} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
          {withheld.stations > largest.length ? words.onlyLargest(formats.count(largest.length)) : null}
        </Flex>
      }
    />
  );
}
