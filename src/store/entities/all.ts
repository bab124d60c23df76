/** Every table, in one list, for the ORM's configuration and the schema check. */

import { EntitySchema } from '@mikro-orm/core';
import * as approvedOrderBill from './approved-order-bill.ts';
import * as bank from './bank.ts';
import * as bankAccount from './bank-account.ts';
import * as bulk from './bulk.ts';
import * as console from './console.ts';
import * as difference from './difference.ts';
import * as differingBill from './differing-bill.ts';
import * as engine from './engine.ts';
import * as event from './event.ts';
import * as householdEvent from './household-event.ts';
import * as fileImport from './import.ts';
import * as importChange from './import-change.ts';
import * as importDifference from './import-difference.ts';
import * as income from './income.ts';
import * as inspection from './inspection.ts';
import * as installation from './installation.ts';
import * as message from './message.ts';
import * as monthCount from './month-count.ts';
import * as monthlyStatement from './monthly-statement.ts';
import * as numberChange from './number-change.ts';
import * as numbers from './numbers.ts';
import * as orderAudit from './order-audit.ts';
import * as orderFigures from './order-figures.ts';
import * as overpayment from './overpayment.ts';
import * as owed from './owed.ts';
import * as partner from './partner.ts';
import * as payment from './payment.ts';
import * as paymentBatch from './payment-batch.ts';
import * as paymentList from './payment-list.ts';
import * as paymentResult from './payment-result.ts';
import * as paymentStop from './payment-stop.ts';
import * as push from './push.ts';
import * as register from './register.ts';
import * as rentPlan from './rent-plan.ts';
import * as selection from './selection.ts';
import * as selectionFigures from './selection-figures.ts';
import * as stationHistory from './station-history.ts';
import * as unmatchedResult from './unmatched-result.ts';
import * as user from './user.ts';

/** The modules also export entity classes; only the table definitions are kept. */
export const entities = [
  ...Object.values(engine),
  ...Object.values(installation),
  ...Object.values(numbers),
  ...Object.values(partner),
  ...Object.values(numberChange),
  ...Object.values(stationHistory),
  ...Object.values(bankAccount),
  ...Object.values(householdEvent),
  ...Object.values(register),
  ...Object.values(rentPlan),
  ...Object.values(bank),
  ...Object.values(push),
  ...Object.values(income),
  ...Object.values(difference),
  ...Object.values(differingBill),
  ...Object.values(approvedOrderBill),
  ...Object.values(selection),
  ...Object.values(payment),
  ...Object.values(paymentResult),
  ...Object.values(selectionFigures),
  ...Object.values(unmatchedResult),
  ...Object.values(paymentBatch),
  ...Object.values(paymentList),
  ...Object.values(orderAudit),
  ...Object.values(paymentStop),
  ...Object.values(orderFigures),
  ...Object.values(overpayment),
  ...Object.values(owed),
  ...Object.values(monthlyStatement),
  ...Object.values(inspection),
  ...Object.values(console),
  ...Object.values(message),
  ...Object.values(event),
  ...Object.values(monthCount),
  ...Object.values(fileImport),
  ...Object.values(importChange),
  ...Object.values(importDifference),
  ...Object.values(user),
  ...Object.values(bulk),
].filter((value) => value instanceof EntitySchema);
