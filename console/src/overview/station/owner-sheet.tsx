/**
 * The transfers of one owner, with each year's total. While the sheet is shown, nothing else is printed
 * (`sheet.css`), so it must name no other owner (ROF-3).
 */
import { Fragment } from 'react';
import { Link } from 'react-router';
import { maskedAccount } from '../../../../src/domain/masked.ts';
import type { Roof, RoofTransfer } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { orderPath, transferTrailPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { usePaper } from '../../parts/use-paper.ts';
import { useTitleInPrint } from '../../parts/use-title-in-print.ts';
import { useTexts } from '../../texts/language.ts';
import '../../parts/sheet.css';

type Owner = Roof['owners'][number];

/** The text is empty for a station's only owner. */
export function useOwnerMonths(): (owner: Owner) => string {
  const { station, roof: words } = useTexts();
  const formats = useFormats();
  return ({ fromMonth, toMonth }) => {
    const to = toMonth === null ? null : formats.month(toMonth);
    if (fromMonth !== null) return station.active(formats.month(fromMonth), to);
    return to === null ? '' : words.until(to);
  };
}

/** @param year null: all years */
export function OwnerSheet({ roof, owner, year }: { roof: Roof; owner: Owner; year: string | null }) {
  const { roof: words, station } = useTexts();
  const formats = useFormats();
  const months = useOwnerMonths()(owner);
  const title = words.sheet(owner.householdName ?? words.noName, year);
  useTitleInPrint(title);
  usePaper('printersOwn');
  const isShown = (one: { ownerId: string; year: string }) =>
    one.ownerId === owner.ownerId && (year === null || one.year === year);
  const totals = roof.years.filter(isShown);
  const transfers = roof.transfers.filter(isShown);
  const failed = roof.failedTransfers.filter(isShown);
  const offsets = roof.offsets.filter(isShown);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <section className="sheet" aria-label={title} tabIndex={0}>
      <h2>{title}</h2>
      <p>
        {[
          station.platform(roof.platformStationNo),
          months && words.ownedIn(months),
          words.asOf(formats.day(roof.asOf)),
        ]
          .filter(Boolean)
          .join(' · ')}
      </p>
      {totals.length === 0 ? (
        <p>{words.noTransfers}</p>
      ) : (
        <table>
          <thead>
            <tr>
              {words.columns.map((heading) => (
                <th key={heading} scope="col">
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {totals.map((total) => (
              <Fragment key={total.year}>
                {transfers.map((transfer, index) =>
                  // biome-ignore lint/suspicious/noArrayIndexKey: transfers have no id, and their rows no state
                  transfer.year === total.year ? <TransferRow key={index} transfer={transfer} /> : null,
                )}
                <tr className="year">
                  <th scope="row" colSpan={words.columns.length - 1}>
                    {words.totalOf(total.year)}
                    {total.cameBack === '0.00'
                      ? null
                      : words.lessReturned(formats.money(total.sent), formats.money(total.cameBack))}
                  </th>
                  <td>
                    <Amount value={total.amount} strong />
                  </td>
                </tr>
              </Fragment>
            ))}
          </tbody>
        </table>
      )}
      {failed.length === 0 ? null : (
        <>
          <h3>{words.failedTransfers}</h3>
          <ul>
            {failed.map((one) => (
              <li key={`${one.paymentOrderId} ${one.months} ${one.time}`}>
                {words.failedTransfer(
                  formats.day(one.time),
                  formats.money(one.amount),
                  formats.months(one.months),
                  one.reason,
                )}
                <span className="soft">
                  {' · '}
                  <Reference {...one} />
                </span>
              </li>
            ))}
          </ul>
        </>
      )}
      {offsets.length === 0 ? null : (
        <>
          <h3>{words.offsets}</h3>
          <ul>
            {offsets.map(({ id, time, amount, billYearMonth, offsetMonth }) => (
              <li key={id}>
                {words.offset(
                  formats.day(time),
                  formats.money(amount),
                  formats.month(billYearMonth),
                  formats.month(offsetMonth),
                )}
              </li>
            ))}
          </ul>
        </>
      )}
      <p className="soft">
        {words.countedBy}
        {transfers.some(({ time }) => time === null) ? words.withoutDate : null}
        {transfers.some(({ kind }) => kind === 'REFUND') ? words.refundDate : null}
      </p>
    </section>
  );
}

function TransferRow({ transfer }: { transfer: RoofTransfer }) {
  const { roof: words } = useTexts();
  const formats = useFormats();
  const { time, householdName, payee } = transfer;
  return (
    <tr>
      <td className="figure">{time === null ? '–' : formats.day(time)}</td>
      <td className="figure">
        {transfer.coveredMonths.map((month) => (
          <div key={month}>{formats.month(month)}</div>
        ))}
      </td>
      <td className="kind">{words.kinds[transfer.kind]}</td>
      <td>
        {householdName ?? '–'}
        {payee === null ? null : (
          <div className="soft">
            {payee.holder === householdName ? null : `${words.holder(payee.holder)} · `}
            {payee.bankName} <span className="figure">{maskedAccount(payee.lastFour)}</span>
          </div>
        )}
      </td>
      <td>{transfer.projectCompanyName ?? '–'}</td>
      <td className="figure">
        <Reference {...transfer} />
      </td>
      <td>
        <Amount value={transfer.amount} />
      </td>
    </tr>
  );
}

function Reference({
  paymentOrderId,
  orderNo,
  reference,
}: Pick<RoofTransfer, 'paymentOrderId' | 'orderNo' | 'reference'>) {
  const { roof: words } = useTexts();
  if (paymentOrderId === null) return '–';
  return (
    <Link to={reference === null ? orderPath(paymentOrderId) : transferTrailPath(reference)}>
      {reference ?? words.order(orderNo ?? paymentOrderId)}
    </Link>
  );
}
