import { expect } from 'chai';
import {
  entriesReducingWriteOff,
  type SettlingBill,
} from '../../../src/domain/payments/overpayments/overpayment.ts';

describe('a write-off of 30 after a correction from 100 to 130', () => {
  const changes = (partnerQueryStatus: string, paid: string) =>
    entriesReducingWriteOff({
      partnerQueryStatus,
      paid,
      worth: '130.00',
      writtenOff: '30.00',
    } as SettlingBill).map((one) => one.writtenOffChange);

  it('OVP-5 ends when the correction is verified, or when the whole payment comes back', () => {
    expect(changes('VERIFIED', '130.00')).to.deep.equal(['-30.00']);
    expect(changes('NOT_VERIFIED', '0.00')).to.deep.equal(['-30.00']);
  });

  it('OVP-5 stays when a part comes back while the correction may still be rejected', () => {
    expect(changes('NOT_VERIFIED', '120.00')).to.deep.equal([]);
  });
});
