/** A one-line description of each table, grouped by subject. `tables-page.ts` refuses a table that is missing here. */
export const TABLE_DESCRIPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'Partners and stations': {
    partner: 'A company that operates household roofs and pushes their bills, with its payment terms.',
    partner_credential: 'An API key of a partner.',
    request_nonce: 'The nonce of a signed request, which prevents the request from being replayed.',
    project_company: 'A project company: the legal owner of solar plants, which pays their rent.',
    prop_station: 'One of our stations: the solar plant on one roof.',
    station_mapping:
      'The link from a partner’s station number to our station, and the months for which it applies.',
    number_change: 'A former number of a partner’s station.',
    owner_change:
      'A change of a station’s owner. Its id identifies the new owner; the first owner has the id 0.',
    company_change: 'A move of a station mapping to another project company, from a given month.',
    mapping_company:
      'A project company that a mapping has had at any time. Only mappings that changed company have rows.',
    rent_plan: 'The rent schedule of a station’s lease, from which our own bills are generated.',
    station_note: 'A user’s note about one month of a station.',
    station_selection: 'A pasted list of station numbers, saved as a filter for lists.',
    station_selection_item: 'A station that was found for one number of a pasted list.',
  },
  'Households and bank accounts': {
    station_detail: 'The details of a station that every role may read, such as its township and village.',
    private_detail: 'One version of a phone number, ID number, address or note. Each change adds a row.',
    household_event: 'A reported sale, death, closed bank card or name correction, with its second approval.',
    bank_account:
      'One version of a payee’s bank account or of a project company’s paying account, with its approval.',
  },
  Pushes: {
    partner_push: 'A push: one delivery of bills by a partner.',
    push_identity: 'The idempotency key of an accepted push, by which a repeated request is recognised.',
    push_number: 'The short, ascending number by which people refer to a push.',
    push_month: 'A bill month that occurs in a push, including the months of refused bills.',
    pushed_row: 'One bill as the partner sent it, with its receipt. The row never changes.',
    pushed_row_place: 'The processing status of a pushed bill.',
    open_push: 'A push that may still be in progress. The scheduler checks it regularly for completion.',
    push_completion:
      'The record that a push has finished processing. A retry reopens the push, which then completes again.',
    income_diff_handover: 'A request to compare a station’s newly written bills with our own bills.',
    account_refresh_outcome: 'The result of recalculating one account’s payment statuses in a refresh task.',
  },
  'Bills and verification': {
    fi_customer_account_partner: 'One station of one partner, with the totals of the partner’s bills.',
    fi_customer_account_partner_log: 'A change that a push made to a partner’s station account.',
    fi_customer_bill_partner:
      'The partner’s current bill for one station and month, with its verdict. A later push overwrites it.',
    fi_customer_account: 'The totals of our own bills for one partner and one of our stations.',
    fi_customer_bill: 'Our own bill for one station and month.',
    fi_monthly_income_difference:
      'The comparison of the partner’s bill with our own bill for one station and month.',
    fi_project_income_difference: 'The sum of the bill differences of one project company and month.',
    differing_verification:
      'The last time that a clerk verified a bill although it differed from our own bill.',
    asked_verdict:
      'A bill that needs a new verdict even if it is paid, because amounts that were not accepted for payment have changed.',
    partner_rejection_reason: 'The explanation that the partner can read for a bill’s last rejection.',
    withdrawn_bill:
      'Values of a withdrawn bill, such as its last rejection, which the next bill for the month inherits.',
    carried_books:
      'A station’s totals carried forward up to a month, so that the proposal check need not read older bills.',
    month_count: 'The cached totals of a bill month for the Today page. A deleted row is calculated again.',
  },
  'Owners’ accounts and overpayments': {
    owed_station:
      'The result of the last calculation of a station’s owner accounts. Only the column `crossings`, which limits the amounts that count as paid to the wrong owner, cannot be recalculated.',
    owed_part: 'An open item of an owner’s account, such as unpaid rent or an owner’s debt, with its reason.',
    covered_month:
      'Rent of one month to which money from a partner’s bill for another month is allocated. It keeps a second partner from paying that rent again.',
    owed_walk: 'A pending request to recalculate the owners’ accounts of many stations.',
    owner_decision:
      'A decision about an owner’s account, such as a supplementary payment or a waiver, with its second approval.',
    entered_push:
      'A push that a supplementary payment created in order to enter bills that the partner never sent.',
    overpayment_settlement:
      'A request to refund, offset or write off an overpayment, with its second approval.',
    settlement_entry:
      'The change that an approved settlement books to one month’s paid or written-off amount. The row never changes.',
  },
  'Monthly statements': {
    statement_entry:
      'The figures of one bill in one monthly statement. The row never changes after the month is closed.',
    statement_period:
      'A single row that records the first month with a statement, and which months are closed.',
    statement_company_name:
      'The former name of a renamed project company, which earlier monthly statements still show.',
  },
  'Payment orders': {
    fi_resident_income_payment_bill_dimension_snapshot:
      'The figures of one partner, station and month from which bills are selected for payment.',
    selection_session: 'A clerk’s selection of bills for a new or revised payment order.',
    selection_session_bill: 'A bill that is selected in a selection session.',
    selection_figures: 'Cached totals of a selection session.',
    selection_submit_batch: 'The progress of one phase of submitting a selection.',
    fi_resident_income_payment_order: 'A payment order: bills that are approved and paid together.',
    payment_order_counter: 'A single row with the last number that was given to a payment order.',
    fi_resident_income_payment_order_version: 'One version of a payment order. Each revision adds a version.',
    fi_resident_income_payment_order_bill: 'A bill in an order version, with the amount to pay.',
    order_bill_names:
      'The household and project company that an order’s bill had when the version was built, which the approver sees.',
    fi_resident_income_payment_bill_lock:
      'A bill lock, which reserves one month of a station for one payment order. Released locks keep their rows.',
    fi_resident_income_payment_async_operation_log:
      'A log entry for an accepted background operation, such as a release of bill locks.',
    order_version_figures: 'The totals of an order version, stored at the end of its submit.',
    payment_stop: 'A station whose payments are stopped, with the reason.',
    double_payment_approval:
      'A permission to pay a bill although another partner was paid for the same station and month.',
  },
  'Approval of orders': {
    fi_resident_income_payment_audit_plan:
      'The number of bills and the amount that a published order version submits for approval.',
    order_audit: 'One person’s approval or rejection of an order version.',
    order_concern: 'A concern: a fact about an order that the approver should review.',
    differing_order_bill:
      'For an order’s bill that was verified despite a difference: a copy of that difference and verification.',
    approved_order_bill:
      'For an order’s bill that failed the proposal check: a copy of the clerk’s approval to pay it anyway.',
    confirmed_account:
      'A concern about a bank account version, or about access to the approver’s user, that an approver has already accepted.',
    audited_terms:
      'A partner’s payment terms at its last order approval, so that the next approver is shown any change.',
    own_bill_entry:
      'The last time that a person entered or increased our own bill for a month, with the former figures.',
    book_change:
      'A change that approvers are shown: new terms of a mapping, a lifted payment stop, or a bill’s exclusion by an approver.',
    doubtful_month: 'Unused. Processes of 0.7.0 write it during a rolling upgrade.',
  },
  'Payment lists and bank files': {
    payment_list: 'The payment list of an approved order version, which the cashier takes to the bank.',
    payment_list_company:
      'The number and total of the lines that one project company pays in a payment list.',
    payment_list_line: 'One bill on a payment list, with its payment reference. The row never changes.',
    payment_list_withdrawal:
      'A user’s declaration that the bank has not paid, and will not pay, the lines that have no result.',
    payment_transfer:
      'One bank transfer, which combines the lines of a payment list that share a payment reference.',
    payment_batch: 'A batch of transfers from one paying account, which becomes one bank file.',
    bank_template:
      'One version of the layout of a bank file. It never changes, so a batch always downloads as the same file.',
  },
  'Bank results and payment results': {
    unmatched_result:
      'A bank result with its status: booked, duplicate, open or dismissed. Despite its name, the table also contains results that matched the books.',
    final_reason: 'A bank’s failure reason that a clerk has marked as always final.',
    report_hold:
      'A station to which an unidentified payment may belong. The station is not paid while that bank result is open.',
    fi_resident_income_payment_fact:
      'A booked payment of an order’s bill, or the reversal of such a payment.',
    fi_resident_income_payment_failure:
      'A payment that the bank could not make, with the reason. The bill stays payable.',
    fi_resident_income_payment_event:
      'An approval result or payment result received for an order, so that a repeated request gets the first response.',
    earlier_payment: 'A payment for a station’s month that was made before Rooftally was used.',
    payment_result_file: 'A file from which the payment results of one order were recorded.',
    partner_return_reason: 'The explanation that the partner can read for a returned payment.',
    order_paid_sum:
      'A running total of an order’s payments and reversals. Later payments are added when the total is read.',
  },
  'Bank reconciliation': {
    journal_line:
      'A line of the payment journal: money that, by our books, was paid (positive) or came back (negative).',
    bank_statement: 'An imported bank statement of a paying account.',
    bank_line: 'A line of a bank statement. Outgoing money is negative.',
    bank_day: 'The totals of a paying account’s bank statement lines for one day.',
    bank_rule: 'A phrase that marks bank statement lines as business other than rent.',
    bank_sign_off: 'The latest sign-off of a paying account’s reconciliation for one month.',
    required_rule: 'An optional maker-checker rule that an admin has turned on.',
    reconciliation_lock:
      'A row that transactions lock to reconcile one at a time. There is one for each paying account, and one for all accounts.',
  },
  'Imports and bulk actions': {
    mapping_import:
      'An import of an uploaded file, with its state. Despite its name, the table contains all kinds of import.',
    mapping_import_row: 'One row of an imported file, with its receipt.',
    import_file_piece: 'A piece of the stored content of an uploaded file.',
    import_heading:
      'A remembered column assignment or answer, for one kind of import and one partner, or for one layout of a bank’s result files. Also a question or answer about an ignored field of a partner’s pushes.',
    import_difference: 'A difference between an uploaded file and the stored data, with the user’s answer.',
    outdated_value:
      'The digest of a station’s value that is known to be out of date, so that later uploads recognise it.',
    text_answer: 'The answer about a remark or other text beside one roof, under a digest of both.',
    import_change: 'A change that an import made, recorded so that the import can be undone.',
    former_verdict:
      'A verdict that an import may have cancelled. An undo that restores both bills restores the verdict too.',
    bulk_action: 'A bulk verification or bulk retry, with its state.',
    bulk_action_item: 'One item of a bulk action, with its result.',
  },
  'Events and messages': {
    new_event: 'An event that was written in the transaction of its cause, and is not published yet.',
    published_event: 'An event that API clients can read. The ids are committed in ascending order.',
    event_feed:
      'The event feed of one partner, or of the company. The company’s row is also the lock for publishing events.',
    event_callback: 'An address to which the events of one feed are sent.',
    callback_delivery: 'The delivery of one event to one callback, with its state.',
    webhook_message: 'A notification for the webhook of one group chat.',
    webhook_turn: 'The message that is being sent to a webhook, and the time of the next attempt.',
  },
  Tasks: {
    fi_async_task: 'A task: one piece of background work, with its state.',
    task_stop_request:
      'A request to stop a task. It is separate because the worker keeps the task’s own row locked.',
    stage_slot: 'A slot: the right to work for one partner at one stage, with a lease and a fencing token.',
    station_guard: 'A row that transactions lock so that the changes to one station happen one at a time.',
    stage_control: 'Whether a processing stage is paused.',
    job_control: 'Whether a scheduled job, such as the removal of old data, is paused.',
    scheduler_leader: 'The process that is currently elected as the scheduler, with its lease.',
  },
  'Consistency checks': {
    inspection_run: 'One run of the consistency check.',
    inspection_result: 'The outcome of one rule in a run of the consistency check.',
    inspection_finding:
      'A violation of a consistency rule, with the task, bill or other record that violates it.',
    told_finding: 'A finding that was already reported to a group chat, so that it is not reported twice.',
  },
  'Users and the audit log': {
    console_user:
      'A user of the console. Users are disabled but never deleted, because the audit log names them.',
    console_session: 'One sign-in of a user in one browser.',
    login_identity: 'A person at the company’s identity provider who has used single sign-on.',
    program_token: 'An API token for the operators’ API. Tokens are revoked but never deleted.',
    wrong_password: 'The number of wrong passwords for one user name and IP address.',
    console_secret:
      'A single row with the secret from which the link for creating the first user and a cookie key are derived.',
    operation_audit: 'An entry of the audit log: who changed what, when and why.',
  },
  'Installation and recovery': {
    installation: 'A single row with the installation’s number, which determines the range of its ids.',
    generated_id:
      'No rows. The table’s auto-increment counter supplies the ids of stations, project companies and partners.',
    allowed_release:
      'A release that has used this database. Releases older than the oldest row may no longer use it.',
    data_conversion:
      'A conversion of stored data that a migration has requested, and when the scheduler finished it.',
    used_key:
      'A fingerprint of an encryption key that processes have used, and when a process last reported it.',
    backup_outcome: 'The outcome of the latest backup. There is at most one row.',
    data_gap:
      'At most one row: since when data may be missing after a failover or a pause, and whether the question about it is still open.',
    data_mark:
      'A mark of a download or a data gap. Redis has the newest marks too, so a database that has lost one is noticed.',
    payment_hold:
      'A single row that says whether all payments are on hold, with the markers by which a restore is detected. No migration may alter this table.',
    unproved_period:
      'The days of lost data that have yet to be checked against bank statements. There is at most one row.',
  },
};
