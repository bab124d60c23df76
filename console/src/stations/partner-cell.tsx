interface PartnerCellProps {
  readonly partnerName: string | null;
  readonly projectCompanyName: string | null;
}

/** The partner's name, with the project company below. */
export function PartnerCell({ partnerName, projectCompanyName }: PartnerCellProps) {
  return (
    <div className="wraps">
      {partnerName}
      {projectCompanyName === null ? null : <div className="soft">{projectCompanyName}</div>}
    </div>
  );
}
